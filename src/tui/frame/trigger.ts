import { setTimeout } from 'node:timers/promises'

/** A trigger ends the pause between two runs of the checks early. */
export interface Trigger {
  /** Ends the pause that is under way, or the next pause as soon as it begins. */
  fire(): void
  /** Fires, and marks all results so far as outdated, for example because a command of the learner has ended. */
  outdate(): void
  /** Tells how often `outdate` was called. */
  getCount(): number
  /** Calls the listener after each `outdate`. Returns a function that ends the subscription. */
  subscribe(listener: () => void): () => void
  /** Pauses until the time is over, the trigger fires or the signal aborts. @returns whether the trigger fired */
  wait(milliseconds: number, signal: AbortSignal): Promise<boolean>
}

export const makeTrigger = (): Trigger => {
  let fired = Promise.withResolvers<true>()
  let count = 0
  const listeners = new Set<() => void>()
  return {
    fire: () => fired.resolve(true),
    outdate: () => {
      count += 1
      fired.resolve(true)
      for (const listener of listeners) listener()
    },
    getCount: () => count,
    subscribe: (listener) => {
      listeners.add(listener)
      return () => listeners.delete(listener)
    },
    wait: async (milliseconds, signal) => {
      const end = new AbortController()
      const pause = setTimeout(milliseconds, false, { signal: AbortSignal.any([signal, end.signal]) })
      const hasFired = await Promise.race([pause.catch(() => false), fired.promise])
      end.abort()
      fired = Promise.withResolvers<true>()
      return hasFired
    }
  }
}
