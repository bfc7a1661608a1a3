import { availableParallelism, loadavg } from 'node:os'
import { performance } from 'node:perf_hooks'
import { isInDesk } from '../base/desk.ts'

/** On a fast machine, Node starts within this time, in milliseconds. The reference machine takes 30 ms. */
const fastStart = 100

/** No time limit grows by more than this factor. */
export const maxSlowness = 100

const loadOfEachProcessor = (): number => (loadavg()[0] ?? 0) / availableParallelism()

/** Three busy controllers on two processors reach about half of this load. Above it, healthy services time out. */
const overloadFrom = 8

/** A desk sees the load of its whole server, but only its own share of the processors. */
export const isHostOverloaded = (): boolean => !isInDesk() && loadOfEachProcessor() >= overloadFrom

/**
 * Returns the factor for time limits while no controller can be measured. The factor is at least 1.
 * The two inputs cost nothing: the time that Node took to start, and the number of programs that wait for a processor.
 */
export const getHostSlowness = (): number => {
  const ofStart = performance.nodeTiming.bootstrapComplete / fastStart
  return Math.min(maxSlowness, Math.max(1, ofStart, loadOfEachProcessor()))
}
