// A scan finds work that no check has seen yet. A learner can work on any lab in any shell, without running its checks.

import { forEachNode, type NodeName, nodeNames } from '../../base/topology.ts'
import { evaluateChecks, type Judgement } from '../../checks/judge/evaluate.ts'
import { sumUp } from '../../checks/judge/report.ts'
import { listExpectedFacts } from '../../checks/judge/run.ts'
import { type CourseLab, isOfQuestions, listFactChecks, listNeededLabs } from '../../course/course.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import { getHostSlowness } from '../../engines/host-slowness.ts'
import type { JournalEvent } from '../../progress/journal/journal-line.ts'
import { type Contents, noWork } from '../../progress/store/contents.ts'
import { readLiveDrill } from '../../progress/store/drill.ts'
import type { Home } from '../../progress/store/home.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import { openStudy, type Study } from '../../progress/study/study.ts'
import type { FactsReader } from '../inspect/facts-reader.ts'
import { extractHealth, type Health, planHealthFacts } from '../inspect/health.ts'
import { createLimitExtender, estimateCrowding } from '../inspect/longer-limits.ts'
import { withReaders } from '../snapshots/readiness.ts'
import { appendResults } from './append-results.ts'

/** A scan gets this many milliseconds, times the slowness. A hung cluster must not hold up its own rollback. */
const scanLimit = 8000
const patientScanLimit = 45_000

export interface Scan {
  /** The study includes the results of the scan. */
  readonly study: Study
  /** The controllers hold this work. The value is undefined if they could not be checked. */
  readonly holds: Contents | undefined
  /** The health of the scanned labs' services saves a rollback the second probe run for its undo point. */
  readonly health?: Readonly<Record<NodeName, Health>> | undefined
}

/** Lists the labs that may have work on these controllers. */
const labsToScan = (
  { course, workspace, closed, progress, current, timeline: { present } }: Study,
  also?: string
): readonly CourseLab[] =>
  course.labs.filter((lab) => {
    if (listFactChecks(lab).length === 0 || closed.has(lab.id) || !workspace.labs.includes(lab.id)) return false
    if (workspace.kind !== 'course') return true
    const isOpened = progress.get(lab.id)?.opened === true
    // If the whole course is an exam, the first result starts the clock of the exam.
    if (course.exam && !isOpened) return false
    if (present.labs[lab.id] !== undefined || [present.wentTo, also, current.id].includes(lab.id)) return true
    const isBegun = (need: CourseLab): boolean => isOfQuestions(need) || present.labs[need.id] !== undefined
    return isOpened || listNeededLabs(course, lab).every(isBegun)
  })

export const hasTimedOut = ({ outcome, nodes }: Judgement): boolean =>
  outcome === 'error' &&
  nodes.some(({ facts }) => facts.some(({ state }) => state.kind === 'unknown' && state.reason === 'time-out'))

type LabJudgements = ReadonlyMap<CourseLab, readonly Judgement[]>

/** Runs the checks of labs once, without looking for causes. @returns undefined if a controller cannot be asked */
export const judgeLabsOnce = async (
  reader: Pick<FactsReader, 'probe'>,
  { values }: Pick<Study, 'values'>,
  labs: readonly CourseLab[]
): Promise<LabJudgements | undefined> => {
  const run = await reader.probe({
    facts: listExpectedFacts(labs),
    toExplain: [],
    fillIn: (text) => fillPlaceholders(text, values)
  })
  if (Object.values(run.recorded.nodes).some((reply) => 'reason' in reply && reply.reason !== 'time-out'))
    return undefined
  return new Map(labs.map((lab) => [lab, evaluateChecks(listFactChecks(lab), run.facts, values)]))
}

/** Works like `judgeLabsOnce`, but asks again with longer limits after a time-out, by the rule of `check`. */
export const judgeLabsWithRetry = async (
  reader: FactsReader,
  study: Study,
  labs: readonly CourseLab[],
  probe: FactsReader['probe'] = (wanted) => reader.probe(wanted)
): Promise<LabJudgements | undefined> => {
  const extendLimits = createLimitExtender(reader, labs.length, {
    ofHost: getHostSlowness,
    ofControllers: async () => undefined
  })
  for (;;) {
    const judged = await judgeLabsOnce({ probe }, study, labs)
    const isLate = [...(judged?.values() ?? [])].flat().some(hasTimedOut)
    if (!isLate || !(await extendLimits({ isLate, took: 0 }))) return judged
  }
}

/** Adds the changed results to the journal, except for labs with a time-out. @returns the updated study */
export const noteChanges = async (home: Home, study: Study, judged: LabJudgements): Promise<Study> => {
  const events = [...judged].flatMap(([lab, judgements]): JournalEvent[] => {
    if (judgements.some(hasTimedOut)) return []
    const { passing } = study.timeline.present.labs[lab.id] ?? noWork
    if (judgements.every(({ check, outcome }) => passing.includes(check.id) === (outcome === 'pass'))) return []
    const scores = judgements.map(({ check, outcome }) => ({
      outcome,
      points: outcome === 'pass' ? check.points : 0,
      possible: check.points
    }))
    const checks = Object.fromEntries(judgements.map(({ check, outcome }) => [check.id, outcome]))
    return [{ event: 'checked', lab: lab.id, ...sumUp(scores), checks }]
  })
  if (events.length === 0) return study
  await appendResults(home, ...events)
  return openStudy(home, study.course.folder)
}

const hasErrorInLastCheck = ({ journal }: Study, lab: string): boolean => {
  const last = journal.findLast((line) => line.event === 'checked' && line.lab === lab)
  return last?.event === 'checked' && Object.values(last.checks).includes('error')
}

interface ScanOptions {
  /** The labs with these ids have just been checked. */
  readonly known?: readonly string[]
  /** The command is about the lab with this id. The lab is checked even if it seems out of reach. */
  readonly also?: string | undefined
  /** A command that may solve tasks waits longer, so that it does not overwrite work that it has not seen. */
  readonly isPatient?: boolean
}

/** Checks all labs that may have work on the controllers, and adds the changes to the journal. */
export const scanWork = (
  open: Testbed,
  courseFolder: string,
  { known = [], also, isPatient }: ScanOptions = {}
): Promise<Scan> =>
  withReaders(open, async ({ facts }) => {
    let study = await openStudy(open.home, courseFolder)
    // The results would give the fault away.
    if ((await readLiveDrill(open.home)) !== undefined) return { study, holds: undefined }
    const health = await forEachNode(async (): Promise<Health> => ({}))
    const probe: FactsReader['probe'] = async (wanted) => {
      const beside = planHealthFacts(wanted.facts)
      const run = await facts.probe({ ...wanted, facts: [...wanted.facts, ...beside.facts] })
      for (const node of beside.services.length > 0 ? nodeNames : [])
        Object.assign(health[node], extractHealth(run.facts[node], beside.services))
      return run
    }
    const scanned = known.filter((id) => !hasErrorInLastCheck(study, id))
    let isIncomplete = false
    // Work that is found in one lab can make the next one possible.
    for (;;) {
      const labs = labsToScan(study, also).filter(({ id }) => !scanned.includes(id))
      if (labs.length === 0) break
      const ids = labs.map(({ id }) => id)
      facts.slowness = getSlowness(open) * estimateCrowding(labs.length)
      const late = Promise.withResolvers<'late'>()
      const timer = setTimeout(() => late.resolve('late'), (isPatient ? patientScanLimit : scanLimit) * facts.slowness)
      const judged = await Promise.race([judgeLabsWithRetry(facts, study, labs, probe), late.promise]).finally(() =>
        clearTimeout(timer)
      )
      if (judged === 'late' || judged === undefined) return { study, holds: undefined }
      study = await noteChanges(open.home, study, judged)
      scanned.push(...ids)
      isIncomplete ||= judged.values().some((judgements) => judgements.some(hasTimedOut))
    }
    return { study, holds: isIncomplete ? undefined : study.timeline.present, health }
  })
