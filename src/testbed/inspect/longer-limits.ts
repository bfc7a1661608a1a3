// This module decides whether controllers that were late are asked again, with longer time limits.

import type { SettleOptions } from '../../checks/judge/retry.ts'

/** The gauges tell how slow the machine is at this moment. */
export interface Gauges {
  readonly ofHost: () => number
  /** The result is undefined if the controllers do not answer. */
  readonly ofControllers: () => Promise<number | undefined>
}

/** A command that hangs must not hold a check for ever. */
const maxExtensions = 3

/** The probes of several labs run at once and slow each other down, by up to this factor. */
const maxCrowding = 4

/** Returns the factor with which the probes of this many labs are usually in time at the first attempt. */
export const estimateCrowding = (labs: number): number => Math.min(maxCrowding, Math.max(1, labs / 3))

/** No command of a probe has a limit below this many ms. So in a faster probe run, no command was cut off. */
const shortestLimit = 1000

/**
 * Makes the extender for one run of the checks. The limits grow as long as the machine is too slow for them, so a
 * controller that misses ample limits is silent. A controller's own speed never sets a limit, because a learner is root
 * there. @param reader its factor includes `estimateCrowding(labs)`
 */
export const createLimitExtender = (
  reader: { slowness: number },
  labs: number,
  { ofHost, ofControllers }: Gauges
): NonNullable<SettleOptions['extendLimits']> => {
  // A daemon that hangs uses up every limit, so the crowding that the first attempt allowed for must not count again.
  const firstGrowth = Math.max(2, Math.min(labs, maxCrowding) / estimateCrowding(labs))
  let extensions = 0
  return async ({ isLate, took }) => {
    const used = reader.slowness
    if (extensions >= maxExtensions || (!isLate && took < shortestLimit * used)) return false
    const present = async (): Promise<number> => Math.max(ofHost(), (await ofControllers()) ?? 1)
    const mayHelp = isLate ? extensions === 0 || used < 2 * (await present()) : 2 * used <= (await present())
    if (!mayHelp) return false
    reader.slowness = Math.max(used * (extensions === 0 ? firstGrowth : 2), ofHost())
    extensions += 1
    return true
  }
}
