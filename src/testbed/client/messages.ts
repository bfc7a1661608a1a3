import type { ConfirmChannel } from 'amqplib'
import type { ClientSettings } from '../../course/drills/schema.ts'
import { awaitDelivery, createLinkOpener, type Link, quorumQueue } from './broker.ts'
import type { Log, Operation } from './operation.ts'

const queue = 'quorate.drill'

/** A broker gets this many milliseconds to delete the queue. */
const deletionLimit = 10_000

/** Removes the client's queue, for a caller that does not roll the controllers back. The first broker that can does it. */
export const dropQueue = async (settings: ClientSettings['broker'], brokers: readonly string[]): Promise<void> => {
  const open = createLinkOpener(settings, brokers, { name: 'quorate messages' }, (channel) =>
    channel.deleteQueue(queue)
  )
  for (const _ of brokers) {
    const { stop, ready } = open()
    using _limit = setTimeout(() => stop.abort(), deletionLimit)
    const isDeleted = await ready.then(Boolean, () => false)
    stop.abort()
    if (isDeleted) return
  }
}

/** Publishes a message with a confirm, and consumes it. After a failure it takes the next broker. */
export const createMessageOperation = (
  settings: ClientSettings['broker'],
  brokers: readonly string[],
  nextKey: () => number,
  log: Log
): Operation => {
  let current: Link<ConfirmChannel> | undefined
  let awaited: { readonly key: number; readonly resolve: () => void } | undefined

  const open = createLinkOpener(settings, brokers, { name: 'quorate messages' }, async (channel, stop) => {
    // A broker confirms a message that it cannot route, after it has returned it.
    channel.on('return', () => stop.abort(new Error(`NO_ROUTE to queue ${queue}`)))
    await channel.assertQueue(queue, quorumQueue)
    await channel.consume(queue, (message) => {
      if (message === null) return stop.abort(new Error(`Consumer of queue ${queue} cancelled`))
      if (stop.signal.aborted) return
      const key = Number(message.content.toString())
      if (Number.isFinite(key)) log({ entry: 'received', at: Date.now(), key })
      channel.ack(message)
      if (awaited?.key === key) awaited.resolve()
    })
    return channel
  })
  const drop = (): void => {
    current?.stop.abort()
    current = undefined
  }
  return {
    period: 100,
    drop,
    perform: async () => {
      current ??= open()
      const own = current
      try {
        const channel = await own.ready
        const { signal } = own.stop
        signal.throwIfAborted()
        const key = nextKey()
        const delivery = Promise.withResolvers<void>()
        awaited = { key, resolve: delivery.resolve }
        channel.sendToQueue(queue, Buffer.from(String(key)), { persistent: true, mandatory: true })
        await channel.waitForConfirms()
        signal.throwIfAborted()
        log({ entry: 'acknowledged', at: Date.now(), of: 'message', key })
        await awaitDelivery(delivery, signal)
      } catch (error) {
        if (own === current) drop()
        throw error
      }
    }
  }
}
