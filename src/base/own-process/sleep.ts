/** A sleep is a period in which this machine did not run. The times are in milliseconds since 1970. */
export interface Sleep {
  readonly from: number
  readonly until: number
}

export const countMinutes = ({ from, until }: Sleep): number => Math.round((until - from) / 60_000)

/** The interval is in milliseconds. */
const interval = 5000

/** A shorter gap may come from a busy machine, and does not disturb a cluster. */
const shortestSleep = 60_000

/**
 * Notices that this machine has slept, because a timer comes much too late. The monotonic clock cannot tell,
 * because it counts a sleep on Windows and macOS.
 * @returns a function that ends the watching
 */
export const watchSleep = (onWake: (sleep: Sleep) => void): (() => void) => {
  let last = Date.now()
  const timer = setInterval(() => {
    const now = Date.now()
    if (now - last - interval >= shortestSleep) onWake({ from: last, until: now })
    last = now
  }, interval).unref()
  return () => clearInterval(timer)
}
