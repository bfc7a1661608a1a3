import { availableParallelism, loadavg } from 'node:os'
import { performance } from 'node:perf_hooks'
import { isInDesk } from '../common/desk.ts'

/** Milliseconds that Node may take for its own start on a machine that counts as fast. The reference machine takes 30. */
const fastStart = 100

/** No time limit grows by more than this factor. */
export const maxSlowness = 100

const loadOfEachProcessor = (): number => (loadavg()[0] ?? 0) / availableParallelism()

/** Three busy controllers on two processors reach about half of this. Above it, healthy services miss their time limits. */
const overloadFrom = 8

/** A desk sees the load of its whole server, but only its own share of the processors. */
export const isHostOverloaded = (): boolean => !isInDesk() && loadOfEachProcessor() >= overloadFrom

/**
 * The factor for time limits while no controller can be measured, at least 1. Both signs cost nothing: how long Node took to
 * start, and how many programs wait for a processor now.
 */
export const getHostSlowness = (): number => {
  const ofStart = performance.nodeTiming.bootstrapComplete / fastStart
  return Math.min(maxSlowness, Math.max(1, ofStart, loadOfEachProcessor()))
}
