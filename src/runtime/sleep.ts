/** A time in which this machine did not run, in milliseconds since 1970. */
export interface Sleep {
  readonly from: number
  readonly until: number
}

export const minutesOf = ({ from, until }: Sleep): number => Math.round((until - from) / 60_000)

/** In milliseconds. */
const interval = 5000

/** A shorter gap may come from a busy machine, and no cluster minds it. */
const shortestSleep = 60_000

/**
 * Notices that this machine has slept: its clock has gone on, and the timers have not.
 * @returns a function that ends the watching
 */
export const watchSleep = (onWake: (sleep: Sleep) => void): (() => void) => {
  let last = { clock: Date.now(), running: performance.now() }
  const timer = setInterval(() => {
    const now = { clock: Date.now(), running: performance.now() }
    const lost = now.clock - last.clock - (now.running - last.running)
    if (lost >= shortestSleep) onWake({ from: last.clock, until: now.clock })
    last = now
  }, interval).unref()
  return () => clearInterval(timer)
}
