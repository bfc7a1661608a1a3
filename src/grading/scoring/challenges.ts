// This module judges the evidence of challenges with the instructor's checks, whichever course the learner had.

import { buildTopology } from '../../base/topology.ts'
import { evaluateChecks, type Judgement } from '../../checks/judge/evaluate.ts'
import { type ExperimentEnd, selectSteps } from '../../checks/judge/experiment.ts'
import { judgeRecordedExperiment } from '../../checks/judge/recorded-experiment.ts'
import { restoreVariables } from '../../course/asked-values.ts'
import { getChallengeName } from '../../course/challenge/kinds.ts'
import { type Course, type CourseLab, isExperiment, listFactChecks } from '../../course/course.ts'
import type { CheckDefinition, ExperimentCheck } from '../../course/schema/check.ts'
import { drawValues } from '../../course/variables.ts'
import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import {
  type ChallengeResult,
  type ChallengeRun,
  findBestResults,
  getValuesKey,
  listChallengeRuns
} from '../../progress/journal/challenges.ts'
import type { JournalLine } from '../../progress/journal/journal-line.ts'
import { isPassedUnrecorded, type JudgedRun, listRunsThatMayCount } from '../../progress/score/challenges.ts'
import type { Credit } from '../../progress/score/grade.ts'
import { listCountedChecks } from '../../progress/score/work.ts'
import type { ChallengeEvidence } from '../../progress/store/evidence.ts'
import { hasEvidence, parseRecordedFacts } from '../submission/evidence.ts'
import { restoreSubmittedChecks } from './earlier-checks.ts'

const judgeRun = (
  course: Course,
  seed: string,
  run: ChallengeRun,
  lab: CourseLab,
  evidence: ChallengeEvidence
): JudgedRun => {
  const { variables } = restoreVariables(course.file.variables, evidence.asked)
  const topology = buildTopology(evidence.prefix)
  const values = drawValues(variables, seed, topology, getValuesKey(run))
  const submitted = restoreSubmittedChecks(lab, evidence)
  const judgeFacts = (looks: ChallengeEvidence['looks']): readonly Judgement[] => {
    // One missing section would make all facts of its probe unknown.
    const judgeable = listFactChecks(submitted).filter((check) => hasEvidence(check, looks))
    const facts = parseRecordedFacts(looks, [{ ...submitted, checks: judgeable }], topology)
    return evaluateChecks(listFactChecks(submitted), facts, values)
  }
  /** Returns null if the experiment has not passed for the learner, and undefined if the record has other steps. */
  const judgeExperiment = (check: ExperimentCheck): ExperimentEnd | null | undefined => {
    const record = evidence.experiments.find((other) => other.check === `${lab.id}.${check.id}`)
    if (record === undefined) return null
    return judgeRecordedExperiment(
      selectSteps(check, (name) => !record.untested?.includes(name)),
      record,
      values
    )
  }
  const ends = new Map(submitted.checks.filter(isExperiment).map((check) => [check.id, judgeExperiment(check)]))
  const passed = [
    ...judgeFacts(evidence.looks).flatMap(({ check, outcome }) => (outcome === 'pass' ? check.id : [])),
    ...[...ends].flatMap(([id, end]) => (end?.kind === 'passed' ? id : []))
  ]
  const cannotJudge = (check: CheckDefinition): boolean =>
    isExperiment(check)
      ? ends.get(check.id) === undefined || !evidence.checks.includes(check.id)
      : !hasEvidence(check, evidence.looks)
  const isBroken = ({ outcome }: Judgement): boolean => outcome === 'fail' || outcome === 'not-yet'
  const lacksStart = run.kind === 'repair' && !run.isUnrecorded && !judgeFacts(evidence.start ?? []).some(isBroken)
  return {
    passing: lacksStart ? [] : listCountedChecks(submitted, passed),
    isIncomplete: lacksStart || submitted.checks.some((check) => !passed.includes(check.id) && cannotJudge(check))
  }
}

/** @returns the verdicts on the runs that may count, by their ids */
export const judgeChallenges = (
  course: Course,
  seed: string,
  journal: readonly JournalLine[],
  evidence: readonly ChallengeEvidence[] = []
): ReadonlyMap<string, JudgedRun> =>
  new Map(
    listRunsThatMayCount(listChallengeRuns(journal)).map((run): [string, JudgedRun] => {
      const [lab, own] = [course.labs.find(({ id }) => id === run.lab), evidence.find((other) => other.run === run.id)]
      return [run.id, lab && own ? judgeRun(course, seed, run, lab, own) : { passing: [], isIncomplete: true }]
    })
  )

/** Lists the best result of each challenge of the course. A run is passed only if its evidence shows the pass. */
export const listJudgedResults = (
  { labs }: Course,
  journal: readonly JournalLine[],
  judged: ReadonlyMap<string, JudgedRun>
): readonly ChallengeResult[] =>
  findBestResults(
    listChallengeRuns(journal).flatMap((run) => {
      // Only names of the course get into a gradebook, whatever a journal says.
      const lab = labs.find(({ id }) => id === run.lab)
      const isProved = isPassedUnrecorded(run) || judged.get(run.id)?.passing.length === lab?.checks.length
      return lab && !run.task ? { ...run, passedAt: isProved ? run.passedAt : undefined } : []
    })
  )

/** Reports the challenges that the evidence cannot decide, and the challenges whose points have no evidence. */
export const reportUnprovedChallenges = (
  journal: readonly JournalLine[],
  items: readonly Credit[]
): readonly SubmissionFinding[] => {
  const passed = listChallengeRuns(journal).filter(({ passedAt }) => passedAt !== undefined)
  const isUnrecorded = ({ id }: Credit): boolean =>
    passed.some(
      (run) =>
        run.isUnrecorded &&
        id === `challenges.${getChallengeName(run)}` &&
        (run.kind === 'repair' || isPassedUnrecorded(run))
    )
  const unjudged = items.flatMap(({ id, outcome }) => (outcome === 'error' ? id : []))
  const unrecorded = items.flatMap((item) => (item.credit > 0 && isUnrecorded(item) ? item.id : []))
  return [
    ...(unjudged.length > 0 ? [{ code: 'other-checks', checks: unjudged } as const] : []),
    ...(unrecorded.length > 0 ? [{ code: 'no-evidence', checks: unrecorded } as const] : [])
  ]
}
