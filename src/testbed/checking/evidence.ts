// This module collects what the controllers print during checks, and keeps the best state of a challenge.

import { hash } from 'node:crypto'
import { version } from '../../base/version.ts'
import type { CheckReport } from '../../checks/judge/outcome.ts'
import { recordExperiment } from '../../checks/judge/recorded-experiment.ts'
import { recordValues } from '../../course/asked-values.ts'
import { type CourseLab, getWrittenPoints, isExperiment } from '../../course/course.ts'
import { appendJournal } from '../../progress/journal/journal.ts'
import type { JournalEvent } from '../../progress/journal/journal-line.ts'
import { listCountedChecks } from '../../progress/score/work.ts'
import {
  type ChallengeEvidence,
  type RecordedOutput,
  readChallengeEvidence,
  writeChallengeEvidence
} from '../../progress/store/evidence.ts'
import type { Home } from '../../progress/store/home.ts'
import type { Study } from '../../progress/study/build-study.ts'
import type { RunResult } from '../experiment/runner.ts'
import type { RecordedProbeRun } from '../inspect/facts-reader.ts'

/** Adds a probe run, and drops the earlier runs whose sections the new run has asked for again. */
export const addProbeRun = (
  looks: RecordedOutput['looks'],
  { at, sections, nodes }: RecordedProbeRun
): RecordedOutput['looks'] => [
  ...looks.filter((earlier) => !earlier.sections.every((name) => sections.includes(name))),
  { at, sections: [...sections], nodes }
]

export const recordExperiments = (results: RunResult['results']): RecordedOutput['experiments'] =>
  results.map(({ id, check, end, steps, wasRepeated }) => ({
    check: id,
    ...recordExperiment(end, steps),
    ...(wasRepeated && end.kind === 'passed' && { wasRepeated }),
    ...(check.earlier?.length ? { revision: check.earlier.length } : {})
  }))

/** Creates the evidence of a challenge in which no check has run yet. */
export const createChallengeEvidence = (
  run: string,
  lab: CourseLab,
  { course, values, prefix }: Pick<Study, 'course' | 'values' | 'prefix'>
): ChallengeEvidence => ({
  run,
  quorate: version,
  prefix,
  asked: recordValues(course.file.variables, values),
  checks: lab.checks.map(({ id }) => id),
  looks: [],
  experiments: []
})

/** More points are better. With equal points, more passing checks are better. */
const compareResults = ({ checks }: CourseLab, first: readonly string[], second: readonly string[]): number => {
  const pointsOf = (passing: readonly string[]): number =>
    checks.reduce((sum, check) => sum + (passing.includes(check.id) ? getWrittenPoints(check) : 0), 0)
  return pointsOf(first) - pointsOf(second) || first.length - second.length
}

/**
 * Stores the evidence of a challenge, if these checks show a better state than the stored state. The plain checks have
 * to pass together. An experiment counts from its first pass on, because a learner can run experiments one at a time.
 * @param study the study of the challenge. Other workspaces keep no evidence
 */
export const noteChallengeEvidence = async (
  home: Home,
  study: Study,
  report: CheckReport,
  seen: RecordedOutput,
  {
    reachedAt,
    beforePass
  }: {
    /** A hand-in gives the time at which the controllers were in this state. */
    readonly reachedAt?: string | undefined
    /** This callback runs before the journal says that the challenge is passed. */
    readonly beforePass?: () => Promise<void>
  } = {}
): Promise<void> => {
  const { challenge: run, current: lab, workspace } = study
  if (run === undefined || run.passedAt !== undefined) return
  const stored = await readChallengeEvidence(home, run.id)
  const judgedBy = hash('sha256', JSON.stringify(lab.checks)).slice(0, 16)
  const last = stored && run.scores.at(-1)
  const fullId = (name: string): string => `${lab.id}.${name}`
  const results = new Map(report.labs.flatMap(({ checks }) => checks.map((check) => [check.id, check])))
  const passes = (id: string): boolean => results.get(id)?.outcome === 'pass'
  const added = seen.experiments
    .filter(({ check }) => passes(check))
    .map((experiment) => ({
      ...experiment,
      untested: results.get(experiment.check)?.untested?.map(({ until }) => until)
    }))
  const kept = (stored?.experiments ?? []).filter(({ check }) => !added.some((other) => other.check === check))
  const experiments = [...kept, ...added]
  const passed = lab.checks.filter((check) =>
    isExperiment(check) ? experiments.some((other) => other.check === fullId(check.id)) : passes(fullId(check.id))
  )
  const passing = listCountedChecks(
    lab,
    passed.map(({ id }) => id)
  )
  // After an edit of the checks, the stored output may not be enough to judge them, so an equal result replaces it.
  const gain = compareResults(lab, passing, last?.passing ?? [])
  if (gain < 0 || (gain === 0 && (last === undefined || last.judgedBy === judgedBy))) {
    if (stored && added.length > 0) await writeChallengeEvidence(home, { ...stored, experiments })
    return
  }
  const evidence = {
    ...createChallengeEvidence(run.id, lab, study),
    start: stored?.start,
    looks: seen.looks,
    experiments
  }
  await writeChallengeEvidence(home, evidence)
  const events: JournalEvent[] = [{ event: 'challenge-scored', passing: [...passing], judgedBy, reachedAt }]
  if (passing.length === lab.checks.length) {
    await beforePass?.()
    events.push({ event: 'challenge-passed' })
  }
  await appendJournal(home, ...events.map((event) => ({ ...event, workspace: workspace.id })))
}
