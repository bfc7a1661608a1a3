// This module decides which experiments run, and adds their results to a report, in live runs, regrades and replays.

import { type Course, type CourseLab, isExperiment, listNeededLabs } from '../../../course/course.ts'
import type { Localization } from '../../../course/localization.ts'
import type { ExperimentCheck } from '../../../course/schema/check.ts'
import { type ExperimentEnd, selectSteps, toOutcome } from '../experiment.ts'
import type { CheckReport, Outcome } from '../outcome.ts'
import { type JudgedExperiment, reportExperiment, reportLabs, sumUp } from '../report.ts'

export interface ExperimentSelection {
  /** Only the named experiments run, with the experiments that they need. Without the list, all experiments run. */
  readonly only?: readonly string[]
  /** The named experiments are known to pass, and do not run when other experiments need them. */
  readonly passed?: readonly string[]
}

interface KnownOutcome {
  readonly outcome: Outcome
  readonly blockedBy?: string | undefined
}

export interface PlannedExperiment {
  /** The id has the form `<lab>.<name>`. */
  readonly id: string
  readonly lab: CourseLab
  readonly check: ExperimentCheck
  /** The lab of the experiment builds on the labs with these ids. */
  readonly neededLabs: readonly string[]
  /** The lab's checks had these outcomes before any experiment. The key is the name of a check. */
  readonly known: ReadonlyMap<string, KnownOutcome>
}

/** A plan lists the experiments in the order of the course. */
export type Plan = readonly PlannedExperiment[]

const select = (lab: CourseLab, { only, passed = [] }: ExperimentSelection): readonly ExperimentCheck[] => {
  const all = lab.checks.filter(isExperiment)
  if (only === undefined) return all
  const wanted = new Set(only)
  // A check stands after the checks that it needs.
  for (const { id, needs } of all.toReversed())
    if (wanted.has(id)) for (const need of needs) if (!passed.includes(need)) wanted.add(need)
  return all.filter(({ id }) => wanted.has(id))
}

/** The checks of facts of these labs are done. */
export interface CheckedLabs {
  readonly course: Pick<Course, 'labs' | 'allLabs'>
  readonly labs: readonly CourseLab[]
  readonly report: CheckReport
  readonly localization: Localization
}

export const planExperiments = (
  { course, labs, report }: Omit<CheckedLabs, 'localization'>,
  selection: ExperimentSelection = {}
): Plan =>
  labs.flatMap((lab) => {
    const nameOf = (id: string): string => id.slice(lab.id.length + 1)
    const known = new Map<string, KnownOutcome>(selection.passed?.map((name) => [name, { outcome: 'pass' }]))
    for (const { id, outcome, blockedBy } of report.labs.find(({ id }) => id === lab.id)?.checks ?? [])
      known.set(nameOf(id), { outcome, blockedBy: blockedBy && nameOf(blockedBy) })
    // The labs of an exam lock no other lab, but they still build on each other.
    const { allLabs = course.labs } = course
    const neededLabs = listNeededLabs({ labs: allLabs }, allLabs.find(({ id }) => id === lab.id) ?? lab).map(
      ({ id }) => id
    )
    return select(lab, selection).map((check) => ({ id: `${lab.id}.${check.id}`, lab, check, neededLabs, known }))
  })

/** A source gives the results of experiments, from a live run or from stored evidence. */
export interface ResultSource {
  /** @param experiment has only the steps that are to run. @returns undefined while it has not ended */
  readonly resultOf: (
    experiment: PlannedExperiment
  ) => { readonly end: ExperimentEnd; readonly durationMs?: number } | undefined
  /** Tells whether an experiment runs, after a rollback, although an earlier experiment has damaged its lab. */
  readonly runsAfterDamage?: (experiment: PlannedExperiment) => boolean
}

export interface PlanStatus {
  readonly judged: readonly (JudgedExperiment & Pick<PlannedExperiment, 'id' | 'lab'>)[]
  /** These experiments can run now. Each has only the steps that are to run. */
  readonly ready: Plan
}

interface LabStatus {
  readonly known: Map<string, KnownOutcome>
  /** These experiments have no result yet. */
  readonly open: Set<string>
  /** This experiment was the first after which the cluster did not come back. */
  damagedBy?: string
}

const hasPassed = ({ known }: LabStatus, name: string): boolean => known.get(name)?.outcome === 'pass'

const waitsForNeed = ({ open }: LabStatus, { needs }: ExperimentCheck): boolean => needs.some((need) => open.has(need))

/** A step tests the promise of another check only if that check has passed, so its result has to be known. */
const waitsForPromise = ({ open }: LabStatus, { experiment }: ExperimentCheck): boolean =>
  experiment.some(({ waitsFor }) => waitsFor !== undefined && open.has(waitsFor.check))

/** Finds the check that blocks an experiment, which would disturb the cluster only to fail for the same reason. */
const findBlocker = (status: LabStatus, planned: PlannedExperiment, source: ResultSource): string | undefined => {
  if (status.damagedBy !== undefined && !source.runsAfterDamage?.(planned)) return status.damagedBy
  const failedNeed = planned.check.needs.find((need) => !hasPassed(status, need))
  if (failedNeed === undefined) return undefined
  return status.known.get(failedNeed)?.blockedBy ?? failedNeed
}

/** An experiment has a result, can run now, or waits for other experiments. */
const judgeExperiment = (
  status: LabStatus,
  planned: PlannedExperiment,
  source: ResultSource
): { readonly result?: JudgedExperiment; readonly toRun?: PlannedExperiment } => {
  const { check } = planned
  if (waitsForNeed(status, check)) return {}
  const blockedBy = findBlocker(status, planned, source)
  if (blockedBy !== undefined) return { result: { judgement: { check, outcome: 'blocked', blockedBy }, durationMs: 0 } }
  if (waitsForPromise(status, check)) return {}
  const toRun = { ...planned, check: selectSteps(check, (name) => hasPassed(status, name)) }
  const { end, durationMs = 0 } = source.resultOf(toRun) ?? {}
  if (end === undefined) return { toRun }
  return { result: { judgement: { check, outcome: toOutcome(end), end, steps: toRun.check.experiment }, durationMs } }
}

const hasLeftDamage = ({ judgement }: JudgedExperiment): boolean =>
  judgement.outcome !== 'blocked' && judgement.end.kind === 'not-undone'

export const judgePlan = (plan: Plan, source: ResultSource): PlanStatus => {
  const judged: PlanStatus['judged'][number][] = []
  const ready: PlannedExperiment[] = []
  for (const ofLab of Map.groupBy(plan, ({ lab }) => lab).values()) {
    const status: LabStatus = { known: new Map(ofLab[0]?.known), open: new Set() }
    for (const planned of ofLab) {
      const { id, lab, check } = planned
      const { result, toRun } = judgeExperiment(status, planned, source)
      if (toRun !== undefined) ready.push(toRun)
      if (result === undefined) {
        status.open.add(check.id)
        continue
      }
      status.known.set(check.id, result.judgement)
      if (hasLeftDamage(result)) status.damagedBy ??= check.id
      judged.push({ ...result, id, lab })
    }
  }
  return { judged, ready }
}

/** Adds the results of the experiments to the report, each at its place in its lab. */
export const addExperiments = ({ labs, report, localization }: CheckedLabs, { judged }: PlanStatus): CheckReport => {
  const all = [
    ...report.labs.flatMap(({ checks }) => checks),
    ...judged.map((experiment) => reportExperiment(experiment.lab, experiment, localization))
  ]
  const byId = new Map(all.map((result) => [result.id, result]))
  const results = labs.map((lab) => {
    const checks = lab.checks.flatMap(({ id }) => byId.get(`${lab.id}.${id}`) ?? [])
    const remarks = report.labs.find(({ id }) => id === lab.id)?.remarks
    return { id: lab.id, ...sumUp(checks), checks, ...(remarks && { remarks }) }
  })
  return reportLabs(results, report.durationMs)
}

/** Adds the results of stored experiments. An experiment without fitting evidence has no verdict. */
export const addRecordedExperiments = (
  checked: CheckedLabs,
  endOf: (experiment: PlannedExperiment) => ExperimentEnd | undefined,
  options: ExperimentSelection & Pick<ResultSource, 'runsAfterDamage'> = {}
): CheckReport => {
  const resultOf: ResultSource['resultOf'] = (experiment) => ({
    end: endOf(experiment) ?? { kind: 'no-verdict', says: experiment.check.title, script: '', results: [] }
  })
  return addExperiments(checked, judgePlan(planExperiments(checked, options), { ...options, resultOf }))
}
