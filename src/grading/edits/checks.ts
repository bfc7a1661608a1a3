// This module judges the checks of a submission from its evidence, once and in the order of their needs. If the
// evidence cannot decide a check after an edit of the course, the table `itemResults` decides.

import type { ClusterFacts } from '../../checks/judge/evaluate.ts'
import { selectSteps, toOutcome } from '../../checks/judge/experiment.ts'
import type { CheckResult, Outcome } from '../../checks/judge/outcome.ts'
import { addRecordedExperiments, type PlannedExperiment } from '../../checks/judge/plan/plan.ts'
import { judgeRecordedExperiment } from '../../checks/judge/recorded-experiment.ts'
import { reportLabs, sumUp } from '../../checks/judge/report.ts'
import { type CheckRun, runChecks } from '../../checks/judge/run.ts'
import { type CourseLab, expectationsOfChecks, isExperiment } from '../../course/course.ts'
import type { CheckDefinition } from '../../course/schema/check.ts'
import { findPlaceholders } from '../../course/variables.ts'
import { hasEvidence } from '../submission/evidence.ts'
import type { Submission } from '../submission/submission.ts'
import { type Edits, findOpenItem, hasDecision, type ItemState, isLeftOut, type OpenItem } from './open-items.ts'

interface Evidence extends Edits {
  readonly submission: Submission
  readonly facts: ClusterFacts
  /** The submission does not tell the values of these variables. */
  readonly unknownVariables: readonly string[]
  /** These experiments come from a newer course, and another finding reports them. */
  readonly newer: readonly string[]
}

export const lacksEvidence = (check: CheckDefinition, submission: Submission): boolean =>
  !isExperiment(check) && !hasEvidence(check, submission.looks)

/** @param now is the outcome according to today's course */
const compareCheck = (id: string, check: CheckDefinition, now: Outcome, evidence: Evidence): ItemState => {
  const before = evidence.submission.claimed.outcomes[id]
  const change = before === undefined ? 'added' : before === 'blocked' ? 'unblocked' : 'changed'
  if (lacksEvidence(check, evidence.submission)) return { change, hasEvidence: false }
  const isRegraded = now !== 'error' && hasDecision(evidence.decisions, 'regrade', id)
  if (isRegraded || evidence.newer.includes(id)) return { change, hasEvidence: true }
  // The learner was not asked to pass an added check, so only a pass is evidence.
  if (change === 'added') return { change, hasEvidence: now === 'pass' }
  if (now === before || now === 'blocked') return { change: 'same', hasEvidence: now !== 'error' }
  // A record that fits the steps gives a verdict. So an error means that the steps differ, or were never run.
  if (isExperiment(check)) return { change, hasEvidence: now !== 'error' }
  const used = findPlaceholders(JSON.stringify(expectationsOfChecks.map((key) => check[key])))
  const variables = used.filter((name) => evidence.unknownVariables.includes(name))
  return { change, hasEvidence: before !== 'pass' || variables.length === 0, isUncertain: true, variables }
}

/** @returns the report, the checks that the evidence cannot decide, and the experiments whose steps have changed */
export const judgeChecks = async (run: Pick<CheckRun, 'course' | 'labs' | 'localization'>, evidence: Evidence) => {
  const { submission, facts, isEdited } = evidence
  const open = new Map<string, OpenItem>()
  const misfits: string[] = []
  const findOpen = (id: string, check: CheckDefinition, now: Outcome): OpenItem | undefined =>
    isEdited
      ? findOpenItem({ id, kind: 'check', points: check.points }, compareCheck(id, check, now, evidence))
      : undefined
  /** Returns the outcome that the dependent checks see. A check that is left out blocks nothing. */
  const overrule = (lab: CourseLab, check: CheckDefinition, now: Outcome): Outcome | undefined => {
    const item = findOpen(`${lab.id}.${check.id}`, check, now)
    if (item === undefined) return undefined
    open.set(item.id, item)
    return isLeftOut(item) ? 'pass' : submission.claimed.outcomes[item.id]
  }
  const findExperiment = (id: string) => submission.experiments.find(({ check }) => check === id)
  const endOf = ({ id, lab, check }: PlannedExperiment) => {
    const record = findExperiment(id)
    const asked = selectSteps(check, (name) => !isLeftOut(open.get(`${lab.id}.${name}`)))
    const end = record && judgeRecordedExperiment(asked, record, run.localization.values)
    const outcome = overrule(lab, check, end ? toOutcome(end) : 'error')
    if (outcome !== undefined) return outcome === 'pass' ? ({ kind: 'passed' } as const) : undefined
    if (record !== undefined && end === undefined) misfits.push(id)
    return end
  }
  const runsAfterDamage = ({ id, check }: PlannedExperiment): boolean =>
    findExperiment(id) !== undefined || findOpen(id, check, 'blocked') !== undefined
  const judged = await runChecks({
    ...run,
    // A submission has no facts that only explain failures.
    collect: async () => ({ facts, explained: async () => facts }),
    clock: { now: () => 0, sleep: async () => undefined },
    signal: new AbortController().signal,
    overruleIn: (lab) => (check, now) => overrule(lab, check, now),
    experiments: (checked) => addRecordedExperiments(checked, endOf, { runsAfterDamage })
  })
  const definitions = new Map<string, CheckDefinition>(
    run.labs.flatMap((lab) => lab.checks.map((check) => [`${lab.id}.${check.id}`, check]))
  )
  /** The blocking check decides a blocked check, unless the blocked check was added after the hand-in. */
  const findUndecided = ({ id, outcome }: CheckResult): OpenItem | undefined => {
    if (outcome !== 'blocked') return open.get(id)
    const check = definitions.get(id)
    const item = check && findOpen(id, check, outcome)
    return item?.why === 'added' ? item : undefined
  }
  const asHandedIn = (result: CheckResult): readonly CheckResult[] => {
    const item = findUndecided(result)
    if (item === undefined) return [result]
    const { id, task, title, points, possible, durationMs } = result
    const outcome = submission.claimed.outcomes[id] ?? result.outcome
    return isLeftOut(item) ? [] : [{ id, task, title, outcome, points, possible, durationMs }]
  }
  const labs = judged.labs.map((lab) => {
    const checks = lab.checks.flatMap(asHandedIn)
    return { ...lab, ...sumUp(checks), checks }
  })
  const undecided = judged.labs.flatMap(({ checks }) => checks.flatMap((result) => findUndecided(result) ?? []))
  return { report: reportLabs(labs, judged.durationMs), open: undecided, misfits }
}
