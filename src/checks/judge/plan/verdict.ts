// This module decides whether a try counts or is repeated (docs/reference/faults.md).

import { asExcused, asFailed, type HostTrouble } from '../experiment.ts'
import type { ExperimentPart, PartProgress, PartResult } from './parts.ts'

export interface Try {
  readonly result: PartResult
  /** The lab host itself had this failure during the try. */
  readonly trouble?: HostTrouble | undefined
  /** For this reason, more time would not help. `harm` means lost data, or two holders of the VIP. */
  readonly final?: 'harm' | 'failed-unit' | undefined
}

/** After this many tries that the lab host has disturbed, a part has no verdict. */
export const maxDisturbances = 3

interface Circumstances {
  /** Only a grade has a saved state for a second try. */
  readonly isGrade: boolean
  /** The value is true if no other lab has disturbed the cluster since the saved state. */
  readonly isAlone: boolean
  /** The try has met a cluster that it would not have met in a grade of its lab alone. */
  readonly isUnfair?: boolean
}

/** These troubles can stop a cluster in mid-step. A busy machine or a taken port only slows it, and loses no data. */
const canCauseHarm: readonly HostTrouble[] = ['services', 'engine', 'sleep']

/** @returns the progress of a part after one more try. Without a result, the part is repeated */
export const countTry = (
  before: PartProgress,
  { result, trouble, final }: Try,
  { isGrade, isAlone, isUnfair }: Circumstances
): PartProgress => {
  if (trouble !== undefined && (final !== 'harm' || canCauseHarm.includes(trouble))) {
    const disturbances = before.disturbances + 1
    if (disturbances < maxDisturbances) return { ...before, disturbances }
    return { ...before, disturbances, result: { ...result, end: asExcused(result.end, trouble) } }
  }
  if (!isGrade || result.end.kind === 'passed') return { ...before, result }
  const failures = before.failures + 1
  const isDecided = failures > 1 || final === 'harm' || (final === 'failed-unit' && isAlone)
  // No state of the cluster excuses lost data.
  const isExcused = final !== 'harm' && (isUnfair || before.isExcused)
  // The lab host was in order, so a script without an answer is the cluster's failure.
  const end = isExcused ? asExcused(result.end, 'other-lab') : asFailed(result.end)
  return { ...before, failures, ...(isExcused && { isExcused }), ...(isDecided && { result: { ...result, end } }) }
}

/** This record tells how a rollback has changed a cluster that was running when the grade began. */
export interface Rollback {
  /** These labs would have had a rollback in a grade of their own, too. */
  readonly neededBy: readonly string[]
  readonly hasLostServices: boolean
}

/**
 * Tells whether a part meets a cluster that only other labs have made boot. That boot ends settings that were made at
 * run time, and brings out faults of the next start.
 */
export const followsOtherLab = (
  { neededBy, hasLostServices }: Rollback,
  part: ExperimentPart,
  { failures }: PartProgress
): boolean => {
  // A round and a second try boot the controllers anyway, so only a service that has not come back is unfair to them.
  const bootsAnyway = part.round !== undefined || failures > 0
  return neededBy.length > 0 && !neededBy.includes(part.experiment.lab.id) && (hasLostServices || !bootsAnyway)
}
