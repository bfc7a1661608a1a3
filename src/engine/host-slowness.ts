import { availableParallelism, loadavg } from 'node:os'
import { performance } from 'node:perf_hooks'

/** Milliseconds that Node may take for its own start on a machine that counts as fast. The reference machine takes 30. */
const fastStart = 100

/** No time limit grows by more than this factor. */
export const maxSlowness = 100

/**
 * The factor for time limits while no controller can be measured, at least 1. Both signs cost nothing: how long Node took to
 * start, and how many programs wait for a processor now.
 */
export const hostSlowness = (): number => {
  const ofStart = performance.nodeTiming.bootstrapComplete / fastStart
  const ofLoad = (loadavg()[0] ?? 0) / availableParallelism()
  return Math.min(maxSlowness, Math.max(1, ofStart, ofLoad))
}
