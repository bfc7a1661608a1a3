import { addAbortListener } from 'node:events'
import { type ConfirmChannel, connect } from 'amqplib'
import type { ClientSettings } from '../../course/drills/schema.ts'

/** A link is a connection to a broker. `stop` closes it, and also aborts with a reason when the link is useless. */
export interface Link<Ready> {
  readonly stop: AbortController
  readonly ready: Promise<Ready>
}

/** These arguments make a queue with a copy on each broker. */
export const quorumQueue = { durable: true, arguments: { 'x-queue-type': 'quorum' } } as const

/** Returns a function that opens a connection. Each connection goes to the next broker, as with oslo.messaging. */
export const createLinkOpener = <Ready>(
  { user, password, port }: ClientSettings['broker'],
  brokers: readonly string[],
  /** `rabbitmqctl list_connections` shows the `name`. Without a `heartbeat` in seconds, the broker decides. */
  { name, ...tuning }: { readonly name: string; readonly heartbeat?: number },
  prepare: (channel: ConfirmChannel, stop: AbortController) => Promise<Ready>
): (() => Link<Ready>) => {
  let connections = 0
  const open = async (stop: AbortController): Promise<Ready> => {
    const hostname = brokers[connections % brokers.length] ?? ''
    connections += 1
    // These options go on to the socket, which the signal closes even if the broker is silent.
    const options = { noDelay: true, signal: stop.signal, clientProperties: { connection_name: name } }
    const connection = await connect({ hostname, port, username: user, password, ...tuning }, options)
    // The next request reports errors of an idle connection.
    connection.on('error', () => undefined)
    const channel = await connection.createConfirmChannel()
    channel.on('error', (error) => stop.abort(error))
    channel.on('close', () => stop.abort(new Error('Channel closed')))
    return prepare(channel, stop)
  }
  return () => {
    const stop = new AbortController()
    return { stop, ready: open(stop) }
  }
}

/** Waits for a delivery. @throws the reason why the connection has ended before */
export const awaitDelivery = async (
  { promise, resolve }: PromiseWithResolvers<void>,
  signal: AbortSignal
): Promise<void> => {
  const ending = addAbortListener(signal, () => resolve())
  await promise
  ending[Symbol.dispose]()
  signal.throwIfAborted()
}
