import type WebSocket from 'ws'
import * as z from 'zod'
import { getHostSlowness } from '../host-slowness.ts'
import { type Operation, operationSchema } from './exec-session.ts'

const eventSchema = z.object({ metadata: operationSchema })

/** Status codes of operations that have ended begin here. */
const firstFinalStatus = 200

/** An event may take this time, in milliseconds, multiplied by the machine's slowness. */
const eventLimit = 5000

/** This object collects the results of the operations that end while it is open. */
export interface OperationResults extends Disposable {
  /** The result is undefined if the daemon does not report the operation. */
  resultOf(id: string): Promise<Operation | undefined>
}

/**
 * Collects the results of operations from the events of the daemon. The daemon forgets an operation five seconds
 * after its end, and on a busy machine the request for the result can take longer.
 */
export const collectResults = async (events: WebSocket): Promise<OperationResults> => {
  const results = new Map<string, Operation>()
  events.on('message', (data) => {
    const { metadata } = eventSchema.safeParse(JSON.parse(String(data))).data ?? {}
    if (metadata !== undefined && metadata.status_code >= firstFinalStatus) results.set(metadata.id, metadata)
  })
  // Without events, the daemon's answers have to be enough.
  await new Promise<void>((resolve) => {
    events.on('open', resolve)
    events.on('error', () => resolve())
  })
  const resultOf = (id: string): Promise<Operation | undefined> =>
    new Promise((resolve) => {
      const finish = (): void => {
        clearTimeout(timer)
        events.off('message', check)
        resolve(results.get(id))
      }
      const check = (): void => {
        if (results.has(id) || events.readyState === events.CLOSED) finish()
      }
      const timer = setTimeout(finish, eventLimit * getHostSlowness())
      events.on('message', check)
      check()
    })
  return { resultOf, [Symbol.dispose]: () => events.close() }
}
