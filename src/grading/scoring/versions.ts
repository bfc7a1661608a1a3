// This module reports submissions whose program or checks are older or newer than the instructor's.

import { isAtLeast, version } from '../../base/version.ts'
import { type CourseLab, isExperiment } from '../../course/course.ts'
import type { Unedited } from '../../course/load/unedited.ts'
import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import type { OpenItem } from '../edits/open-items.ts'
import { getLabId } from '../finding.ts'
import type { Submission } from '../submission/submission.ts'

/** Finds the experiments that were run in a version which these labs do not have yet. */
export const findNewerChecks = ({ experiments }: Submission, labs: readonly CourseLab[]): readonly string[] => {
  const known = new Map<string, number>(
    labs.flatMap((lab) =>
      lab.checks.filter(isExperiment).map(({ id, earlier = [] }) => [`${lab.id}.${id}`, earlier.length] as const)
    )
  )
  return experiments.flatMap(({ check, revision = 0 }) => (revision > (known.get(check) ?? revision) ? check : []))
}

/** Tells whether only an update of Quorate can have changed an item since the hand-in. */
export const isChangedByUpdate = (item: OpenItem, { quorate }: Submission, unedited: Unedited): boolean => {
  const { id, why, variables = unedited.ownVariables } = item
  if (quorate === version || !isAtLeast(version, quorate)) return false
  if (why === 'uncertain' && variables.some((name) => unedited.ownVariables.includes(name))) return false
  return unedited.labs.includes(getLabId(id))
}

/**
 * @param current are the submitted labs, as the instructor's course has them
 * @param submitted are the same labs after `restoreSubmittedChecks`, which replaces only the changed checks
 */
export const reportEarlierChecks = (
  current: readonly CourseLab[],
  submitted: readonly CourseLab[]
): readonly SubmissionFinding[] => {
  const unchanged = new Set(current.flatMap((lab) => lab.checks))
  const checks = submitted.flatMap((lab) =>
    lab.checks.flatMap((check) => (unchanged.has(check) ? [] : `${lab.id}.${check.id}`))
  )
  return checks.length === 0 ? [] : [{ code: 'earlier-checks', checks }]
}

export const reportTooOld = ({ quorate }: Submission, minVersion: string | undefined): readonly SubmissionFinding[] =>
  minVersion === undefined || isAtLeast(quorate, minVersion)
    ? []
    : [{ code: 'too-old', found: quorate, expected: minVersion }]
