// This module decides whether a try counts or is repeated (docs/reference/faults.md).

import { asFailed, asHostTrouble, type HostTrouble } from '../experiment.ts'
import type { PartProgress, PartResult } from './parts.ts'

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
}

/** These troubles can stop a cluster in mid-step. A busy machine or a taken port only slows it, and loses no data. */
const canCauseHarm: readonly HostTrouble[] = ['services', 'engine', 'sleep']

/** @returns the progress of a part after one more try. Without a result, the part is repeated */
export const countTry = (
  before: PartProgress,
  { result, trouble, final }: Try,
  { isGrade, isAlone }: Circumstances
): PartProgress => {
  if (trouble !== undefined && (final !== 'harm' || canCauseHarm.includes(trouble))) {
    const disturbances = before.disturbances + 1
    if (disturbances < maxDisturbances) return { ...before, disturbances }
    return { ...before, disturbances, result: { ...result, end: asHostTrouble(result.end, trouble) } }
  }
  if (!isGrade || result.end.kind === 'passed') return { ...before, result }
  const failures = before.failures + 1
  const isDecided = failures > 1 || final === 'harm' || (final === 'failed-unit' && isAlone)
  // The lab host was in order, so a script without an answer is the cluster's failure.
  return { ...before, failures, ...(isDecided && { result: { ...result, end: asFailed(result.end) } }) }
}
