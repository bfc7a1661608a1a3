// This module reports submissions whose program or checks are older or newer than the instructor's.

import { isAtLeast, version } from '../../common/version.ts'
import { type CourseLab, isExperiment } from '../../course/course.ts'
import type { Unedited } from '../../course/load/unedited.ts'
import type { OpenItem } from '../edits/open-items.ts'
import { getLabId, type SubmissionFinding } from '../finding.ts'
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
export const isChangedByUpdate = (
  item: OpenItem,
  { quorate, asked, claimed }: Submission,
  unedited: Unedited
): boolean => {
  const { id, why, variables = unedited.ownVariables } = item
  if (quorate === version || !isAtLeast(version, quorate)) return false
  if (why === 'uncertain' && variables.some((name) => unedited.ownVariables.includes(name))) return false
  const handedIn = asked?.items.map(({ id }) => id) ?? Object.keys(claimed.outcomes)
  // An exam puts the lab before each name. A lab that the file lacks was added to the exam by the instructor.
  const prefixes = unedited.labs.map((lab) => `${getLabId(id)}.${lab}-`).filter((prefix) => id.startsWith(prefix))
  return (
    unedited.labs.includes(getLabId(id)) || prefixes.some((prefix) => handedIn.some((own) => own.startsWith(prefix)))
  )
}

/**
 * @param current are the submitted labs, as the instructor's course has them
 * @param submitted are the same labs after `restoreSubmittedChecks`, which replaces only the changed checks
 */
export const reportEarlierVersions = (
  { quorate }: Submission,
  current: readonly CourseLab[],
  submitted: readonly CourseLab[],
  minVersion: string | undefined
): readonly SubmissionFinding[] => {
  const unchanged = new Set(current.flatMap((lab) => lab.checks))
  const checks = submitted.flatMap((lab) =>
    lab.checks.flatMap((check) => (unchanged.has(check) ? [] : `${lab.id}.${check.id}`))
  )
  const findings: SubmissionFinding[] = checks.length === 0 ? [] : [{ code: 'earlier-checks', checks }]
  if (minVersion !== undefined && !isAtLeast(quorate, minVersion))
    findings.push({ code: 'too-old', found: quorate, expected: minVersion })
  return findings
}
