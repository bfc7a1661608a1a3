import { setTimeout as sleep } from 'node:timers/promises'
import { getMessage } from '../../base/errors.ts'
import { stripControl } from '../../base/text/control.ts'
import { nodeNames, type Topology } from '../../base/topology.ts'
import { maxStall } from '../../checks/outages/outage.ts'
import type { ClientSettings, OperationName } from '../../course/drills/schema.ts'
import { createCallOperation } from './call.ts'
import { createRowOperation } from './database.ts'
import { createApiOperation, createLoginOperations } from './http.ts'
import { createMessageOperation } from './messages.ts'
import { createKeySource, type Log, type Operation } from './operation.ts'

/** On the reference machine, an answer is slow after `slowAfter` ms, and the client gives up after `timeOut` ms. */
const slowAfter = 1000
const timeOut = 3000

/** The client looks at the clock every `heartbeat` ms. A gap above `pauseFrom` ms means that it stood still. */
const heartbeat = 100
const pauseFrom = 600

export interface ClientOptions {
  readonly log: Log
  readonly slowness: number
  readonly signal: AbortSignal
}

export const createOperations = (
  settings: ClientSettings,
  topology: Topology,
  log: Log
): Readonly<Record<OperationName, Operation>> => {
  const { vip } = topology
  const nextKey = createKeySource()
  const brokers = nodeNames.map((node) => topology.nodes[node].management)
  return {
    row: createRowOperation(settings.database, vip, { isPooled: true, nextKey, log }),
    connect: createRowOperation(settings.database, vip, { isPooled: false, nextKey, log }),
    message: createMessageOperation(settings.broker, brokers, nextKey, log),
    call: createCallOperation(settings.broker, brokers, nextKey),
    api: createApiOperation(settings.api, vip),
    ...createLoginOperations(settings.identity, vip)
  }
}

/** Makes one request. @returns the error, if there is one */
export const attemptOperation = async (operation: Operation, slowness: number): Promise<string | undefined> => {
  const limit = timeOut * slowness
  const late = Promise.withResolvers<string>()
  const timer = setTimeout(() => {
    late.resolve(`no answer within ${(limit / 1000).toFixed(1)} s`)
    operation.drop()
  }, limit)
  const performed = operation.perform().then(
    () => undefined,
    (error: unknown) => stripControl(getMessage(error)).replaceAll('\n', ' ')
  )
  try {
    return await Promise.race([late.promise, performed])
  } finally {
    clearTimeout(timer)
  }
}

/** A request says nothing if the client stood still during it, unless it also waited long without an answer. */
const judge = (
  { ms, paused, hasFailed }: { readonly ms: number; readonly paused: number; readonly hasFailed: boolean },
  slowness: number
): 'answered' | 'slow' | 'failed' | 'paused' => {
  const isSlow = ms - paused > slowAfter * slowness
  if (paused > 0) return hasFailed && isSlow && paused <= maxStall ? 'failed' : 'paused'
  return hasFailed ? 'failed' : isSlow ? 'slow' : 'answered'
}

/** Repeats operations, each on its own and one request at a time, until the signal aborts. */
export const runClient = async (
  operations: ReadonlyMap<OperationName, Operation>,
  { log, slowness, signal }: ClientOptions
): Promise<void> => {
  let seenAt = Date.now()
  let pausedFor = 0
  // The wall clock is used, because the monotonic clock stops while the lab host sleeps.
  const now = (): number => {
    const time = Date.now()
    if (time - seenAt > pauseFrom) {
      log({ entry: 'pause', at: seenAt, ms: time - seenAt })
      pausedFor += time - seenAt
    }
    seenAt = time
    return time
  }
  const repeat = async (name: OperationName, operation: Operation): Promise<void> => {
    const { period } = operation
    while (!signal.aborted) {
      const at = now()
      const pausedBefore = pausedFor
      const error = await attemptOperation(operation, slowness)
      const ms = now() - at
      const result = judge({ ms, paused: pausedFor - pausedBefore, hasFailed: error !== undefined }, slowness)
      log({ entry: 'operation', at, name, ms, period, result, ...(error === undefined ? {} : { error }) })
      // All operations keep to one grid, so that their writes meet as the writes of several services do.
      if (ms < period) await sleep(period - ((Date.now() + 2) % period) + 2)
    }
    operation.drop()
    operation.end?.()
  }
  const clock = setInterval(now, heartbeat)
  try {
    await Promise.all([...operations].map(([name, operation]) => repeat(name, operation)))
  } finally {
    clearInterval(clock)
  }
}
