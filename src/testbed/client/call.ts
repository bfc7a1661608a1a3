// This module makes a remote call as oslo.messaging does: through an exchange to a server's queue, and back by a reply
// queue.

import type { ClientSettings } from '../../course/drills/schema.ts'
import { awaitDelivery, createLinkOpener, type Link, quorumQueue } from './broker.ts'
import type { Operation } from './operation.ts'

const exchange = 'quorate'
const topic = 'quorate.compute'

/** A call of OpenStack carries a token and a catalogue, so it does not fit into one packet. */
const body = Buffer.alloc(4000, 'x')

/** The heartbeat is in seconds. The server has no other way to notice a broker that is silent. */
const heartbeat = 3

type Settings = ClientSettings['broker']

/** The server is another service than the caller, so it keeps its connection when a call times out. */
const callServer = (
  settings: Settings,
  brokers: readonly string[]
): { readonly start: () => Promise<void>; readonly dropIfStarting: () => void; readonly end: () => void } => {
  let current: Link<void> | undefined
  let started: Link<void> | undefined
  const open = createLinkOpener(settings, brokers, { name: 'quorate server', heartbeat }, async (channel, stop) => {
    await channel.assertExchange(exchange, 'topic')
    await channel.assertQueue(topic, quorumQueue)
    await channel.bindQueue(topic, exchange, topic)
    await channel.consume(topic, (request) => {
      if (request === null) return stop.abort()
      if (stop.signal.aborted) return
      const { replyTo, correlationId } = request.properties
      if (typeof replyTo === 'string') channel.sendToQueue(replyTo, body, { correlationId })
      channel.ack(request)
    })
  })
  return {
    start: async () => {
      if (current === undefined || current.stop.signal.aborted) current = open()
      const own = current
      await own.ready.catch((error: unknown) => {
        own.stop.abort()
        throw error
      })
      started = own
    },
    dropIfStarting: () => {
      if (current !== started) current?.stop.abort()
    },
    end: () => current?.stop.abort()
  }
}

/** Calls a server through the broker, and waits for its reply. After a failure the caller takes the next broker. */
export const createCallOperation = (
  settings: Settings,
  brokers: readonly string[],
  nextKey: () => number
): Operation => {
  const server = callServer(settings, brokers)
  let current: Link<(id: string) => void> | undefined
  let awaited: { readonly id: string; readonly resolve: () => void } | undefined
  const open = createLinkOpener(settings, brokers, { name: 'quorate caller', heartbeat }, async (channel, stop) => {
    const { queue: replyTo } = await channel.assertQueue('', { exclusive: true, durable: false })
    await channel.consume(
      replyTo,
      (reply) => {
        if (reply === null) stop.abort(new Error('Consumer of the reply queue cancelled'))
        else if (awaited?.id === reply.properties.correlationId) awaited?.resolve()
      },
      { noAck: true }
    )
    return (correlationId: string) => void channel.publish(exchange, topic, body, { replyTo, correlationId })
  })
  const drop = (): void => {
    server.dropIfStarting()
    current?.stop.abort()
    current = undefined
  }
  return {
    period: 500,
    drop,
    end: server.end,
    perform: async () => {
      await server.start()
      current ??= open()
      const own = current
      try {
        const send = await own.ready
        own.stop.signal.throwIfAborted()
        const reply = Promise.withResolvers<void>()
        awaited = { id: String(nextKey()), resolve: reply.resolve }
        send(awaited.id)
        await awaitDelivery(reply, own.stop.signal)
      } catch (error) {
        if (own === current) drop()
        throw error
      }
    }
  }
}
