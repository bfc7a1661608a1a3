// A failed experiment can leave the cluster worse than it was. So the learner has to see the state after the
// experiment.

import type { CheckReport, CheckResult, LabResult } from '../../checks/judge/outcome.ts'
import { reportLabs, sumUp } from '../../checks/judge/report.ts'
import { type CourseLab, isExperiment } from '../../course/course.ts'
import { listCountedChecks } from '../../progress/score/work.ts'
import type { Home } from '../../progress/store/home.ts'
import { appendResults } from './append-results.ts'
import { type Checker, forLearner } from './checker.ts'
import { makeCheckedEvent } from './results.ts'

const findFailedExperiment = (lab: CourseLab, { checks }: LabResult): CheckResult | undefined =>
  checks.findLast(
    ({ id, outcome }) =>
      (outcome === 'fail' || outcome === 'error') &&
      lab.checks.some((check) => isExperiment(check) && id === `${lab.id}.${check.id}`)
  )

/** Takes later results for the plain checks. A passed experiment waits again if a check that it needs now fails. */
const withLaterChecks = (lab: CourseLab, first: LabResult, later: LabResult): LabResult => {
  const hasPassed = (id: string): boolean => first.checks.some((check) => check.id === id && check.outcome === 'pass')
  const leftFailing = later.checks.flatMap(({ id, outcome }) =>
    (outcome === 'fail' || outcome === 'error') && hasPassed(id) ? id : []
  )
  const failed = findFailedExperiment(lab, first)
  const merged = first.checks.map((check) => later.checks.find(({ id }) => id === check.id) ?? check)
  const notRed = lab.checks.flatMap(({ id }) =>
    merged.some((check) => check.id === `${lab.id}.${id}` && check.outcome !== 'pass') ? [] : id
  )
  const counted = listCountedChecks(lab, notRed).map((id) => `${lab.id}.${id}`)
  const [blockedBy] = leftFailing
  const checks = merged.map((check): CheckResult => {
    if (blockedBy === undefined) return check
    if (check === failed) return { ...check, leftFailing }
    return check.outcome === 'pass' && !counted.includes(check.id)
      ? { ...check, outcome: 'blocked', points: 0, blockedBy }
      : check
  })
  return { id: lab.id, ...sumUp(checks), checks }
}

/** The experiment has already waited for the cluster, so the second run waits at most this many milliseconds. */
const patience = 5000

/** Runs checks while a learner looks on. A grade needs no second run, because it rolls the controllers back. */
export const checkForLearner = async (
  home: Home,
  checker: Checker,
  labs: readonly CourseLab[],
  options: Omit<Parameters<Checker['check']>[1], 'settle'>
): Promise<CheckReport> => {
  const first = await checker.check(labs, { ...options, settle: forLearner })
  const resultOf = ({ id }: CourseLab, report: CheckReport): readonly LabResult[] =>
    report.labs.filter((result) => result.id === id)
  if (!labs.some((lab) => resultOf(lab, first).some((result) => findFailedExperiment(lab, result)))) return first
  // These checks may have passed for the first time, which counts for a deadline.
  await appendResults(home, ...first.labs.map(makeCheckedEvent))
  const later = await checker.check(labs, { signal: options.signal, settle: { patience } })
  const results = labs.flatMap((lab) => {
    const [[before], [after]] = [resultOf(lab, first), resultOf(lab, later)]
    return before && after ? withLaterChecks(lab, before, after) : []
  })
  return reportLabs(results, first.durationMs + later.durationMs)
}
