// In a challenge, a result tells nothing but outcomes until the learner asks for more.

import { type CourseLab, listFactChecks } from '../../course/course.ts'
import type { CheckReport, CheckResult, LabResult } from './outcome.ts'
import { reportLabs } from './report.ts'

/** Lists the properties that stay, so that a new kind of evidence is hidden without a change here. */
export const concealCheck = (check: CheckResult): CheckResult => {
  const { id, task, title, outcome, points, possible, durationMs, blockedBy, state } = check
  return {
    id,
    task,
    title,
    outcome,
    points,
    possible,
    durationMs,
    ...(blockedBy && { blockedBy }),
    ...(state && { state })
  }
}

/** Tells whether a repair still has a mistake to find. The list of failing checks would tell where it is. */
export const hasHiddenMistake = (lab: CourseLab, result: LabResult | undefined): boolean =>
  lab.challenge === 'repair' &&
  !listFactChecks(lab).every(({ id }) =>
    result?.checks.some((check) => check.id === `${lab.id}.${id}` && check.outcome === 'pass')
  )

export const concealLab = (lab: CourseLab, result: LabResult): LabResult => {
  if (lab.challenge === undefined) return result
  const { id, outcome, points, possible, checks } = result
  if (hasHiddenMistake(lab, result))
    return { id, outcome: outcome === 'error' ? 'error' : 'fail', points: 0, possible, checks: [] }
  return { id, outcome, points, possible, checks: checks.map(concealCheck) }
}

/** The labs of an exam that are no challenges stay as they are. */
export const concealReport = (labs: readonly CourseLab[], report: CheckReport): CheckReport =>
  reportLabs(
    report.labs.map((result) => {
      const lab = labs.find(({ id }) => id === result.id)
      return lab ? concealLab(lab, result) : result
    }),
    report.durationMs
  )
