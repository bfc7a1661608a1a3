import type { ExperimentEnd } from '../check/experiment.ts'
import type { CheckReport } from '../check/outcome.ts'
import { reportLabs } from '../check/report.ts'
import { type CourseLab, isBehaviour, isOfQuestions } from '../course/course.ts'
import type { Drill } from '../course/drills/drills.ts'
import { loadDrills } from '../course/drills/read.ts'
import { examsOf, findExam, gradedDrills, gradedLabs } from '../course/exam.ts'
import type { BehaviourCheck } from '../course/schema/check.ts'
import { drawValues } from '../course/variables.ts'
import { isInDesk } from '../desk.ts'
import { isOfDrill, readRecordings } from '../drill/run/recordings.ts'
import { callError, type QuorateError } from '../errors.ts'
import type { Locale, LocalizedText } from '../i18n/messages.ts'
import type { Job } from '../job.ts'
import { runExperiment } from '../lab/experiment/experiment.ts'
import { fetchConfiguration } from '../lab/inspect/configuration.ts'
import { FactsReader, type RecordedProbeRun } from '../lab/inspect/facts-reader.ts'
import { withRollback } from '../lab/snapshots/rollback.ts'
import { endSnapshotName, findSnapshot } from '../lab/snapshots/snapshot-names.ts'
import { restoreSnapshot } from '../lab/snapshots/snapshots.ts'
import type { Home } from '../lab/store/home.ts'
import { readJournal } from '../lab/store/journal.ts'
import { acquire } from '../lab/store/lock.ts'
import { type OpenLab, slownessOf } from '../lab/store/open-lab.ts'
import { readRecord } from '../lab/store/record.ts'
import { openChecker } from '../lab/study/checker.ts'
import { openDifferenceFinder } from '../lab/study/differences.ts'
import type { Allowance } from '../lab/study/reductions.ts'
import { requireRunning } from '../lab/study/require-running.ts'
import { noteChecked } from '../lab/study/results.ts'
import { closedLabs } from '../lab/study/schedule.ts'
import { examRunning, requireCourseLab, type Study } from '../lab/study/study.ts'
import { probesOf } from '../probe/registry.ts'
import { pause } from '../runtime/pause.ts'
import { defaultPrefix, forEachNode, topologyOf } from '../topology.ts'
import { drillsPart, gradeDrills, ofExam } from './drills.ts'
import { factsToGrade, machineFacts } from './evidence.ts'
import { uncheckedIn } from './finding.ts'
import { computeGrade, type Grade } from './score.ts'
import type { Submission } from './submission.ts'

/** The results of the checks for a grade, with their evidence. */
export interface Examined {
  readonly report: CheckReport
  readonly at: string
  readonly evidence: Pick<Submission, 'looks' | 'experiments' | 'files'>
}

export interface ExamineOptions {
  readonly study: Study
  readonly labs: readonly CourseLab[]
  readonly locale: Locale
  readonly job: Job
  /** For homework in a class. */
  readonly isByInstructor?: boolean
  /** Called before each step of an experiment. */
  readonly onStep: (check: string, says: LocalizedText) => void
}

/**
 * The labs to grade: the named ones, or all that count, without exams and labs that have not opened yet.
 * @throws call error `exam-other-lab` where a named lab does not count
 */
export const labsToGrade = ({ course }: Pick<Study, 'course'>, ids: readonly string[]): readonly CourseLab[] => {
  const counting = gradedLabs(course)
  const other = ids
    .filter((id) => id !== drillsPart || gradedDrills(course).length === 0)
    .map((id) => requireCourseLab({ ...course, labs: [...counting, ...course.labs] }, id))
    .find((lab) => !counting.includes(lab))
  if (other !== undefined) {
    if (course.file.ungraded?.includes(other.id)) throw callError('lab-ungraded', { lab: other.id })
    throw callError('exam-other-lab', { lab: other.id, known: counting.map(({ id }) => id).join(', ') })
  }
  const closed = closedLabs(course, Date.now())
  const isDue = (id: string): boolean => findExam(course, id) === undefined && closed.get(id)?.why !== 'not-yet'
  return counting.filter(({ id }) => (ids.length === 0 ? isDue(id) : ids.includes(id)))
}

/**
 * The study in which to grade these labs: an exam has values of its own.
 * @throws call errors where an exam runs, or a named one cannot be graded
 */
export const studyToGrade = async (home: Home, study: Study, ids: readonly string[]): Promise<Study> => {
  const { course, seed, attempts } = study
  if (study.exam !== undefined) throw examRunning(study.exam)
  const exam = ids.find((id) => findExam(course, id) !== undefined)
  if (exam === undefined) {
    // A desk has no right answers of the labs of an exam that is being held.
    const held = examsOf(course).find(({ withheld }) => withheld)
    const lab = held?.labs.find((id) => ids.length === 0 || ids.includes(id))
    if (held && lab) throw callError('lab-in-exam', { lab, exam: held.id, isTaken: attempts.has(held.id) })
    return study
  }
  if (ids.length > 1) throw callError('exam-alone', { exam })
  if (isInDesk()) throw callError('exam-graded-by-instructor', {})
  if (!attempts.has(exam)) throw callError('exam-not-taken', { exam })
  const topology = topologyOf((await readRecord(home))?.prefix ?? defaultPrefix)
  return { ...study, values: drawValues(course.file.variables, seed, topology, exam) }
}

/** The drills of the course if they are to be graded: without names, or where `drills` or an exam with drills is named. */
export const drillsToGrade = async ({ course }: Study, ids: readonly string[]): Promise<readonly Drill[]> =>
  ids.length === 0 || ids.some((id) => id === drillsPart || findExam(course, id)?.drills?.length)
    ? (await loadDrills(course)).all
    : []

/** Whether controllers are needed to grade labs: questions alone need none. */
export const needsControllers = (labs: readonly CourseLab[]): boolean => labs.some((lab) => !isOfQuestions(lab))

/** The empty result for labs that have only questions. */
export const unexamined = (): Examined => ({
  report: reportLabs([], 0),
  at: new Date().toISOString(),
  evidence: { looks: [], experiments: [], files: { controller1: [], controller2: [], controller3: [] } }
})

/**
 * Runs all checks of labs, with experiments. Because these disturb the cluster, the state of the controllers is saved
 * before and restored afterwards, also after an interruption. An exam is graded in the state that was saved at its end.
 * @param keep stores the result. It is called before the controllers are restored, so no trouble with that can lose it
 * @param onTrouble gets such trouble
 */
export const examine = async <T>(
  open: OpenLab,
  options: ExamineOptions,
  keep: (examined: Examined) => Promise<T>,
  onTrouble: (error: QuorateError) => void
): Promise<T> => {
  const { study, labs, job } = options
  const exam = findExam(study.course, labs[0]?.id)
  const saved = exam && findSnapshot(open.record, endSnapshotName(exam))
  const work = async (lab: OpenLab): Promise<T> =>
    keep(await examineNow(saved === undefined ? lab : (await restoreSnapshot(lab, saved, job)).lab, options))
  const disturbs = saved !== undefined || labs.some(({ checks }) => checks.some(isBehaviour))
  if (!disturbs) return work(open)
  const lock = await acquire(open.home.gradeLock, 'grade')
  return withRollback(open, job, work, onTrouble).finally(lock.release)
}

/** Milliseconds before each further try of checks that could not look. */
const pauses = [3000, 10_000] as const

/** Runs checks again while some could not look. The try with the most points counts, and of equal ones the most complete. */
export const untilComplete = async <T extends { readonly report: CheckReport }>(
  attempt: () => Promise<T>,
  wait: (milliseconds: number) => Promise<void>
): Promise<T> => {
  let best = await attempt()
  for (const milliseconds of pauses) {
    if (uncheckedIn(best.report).length === 0) break
    await wait(milliseconds)
    const next = await attempt()
    const gain = next.report.points - best.report.points
    if (gain > 0 || (gain === 0 && uncheckedIn(next.report).length < uncheckedIn(best.report).length)) best = next
  }
  return best
}

/** An experiment with its evidence. */
interface Performed {
  readonly end: ExperimentEnd
  readonly evidence: Submission['experiments'][number]
}

const perform = async (
  lab: OpenLab,
  { study, job, onStep }: ExamineOptions,
  id: string,
  check: BehaviourCheck
): Promise<Performed> => {
  const steps: Performed['evidence']['steps'] = []
  const end = await runExperiment(
    {
      home: lab.home,
      controllers: lab.controllers,
      values: study.values,
      slowness: slownessOf(lab),
      signal: job.signal,
      onStep: (says) => onStep(id, says),
      onResults: (results) =>
        steps.push(results.map(({ node, exitCode, printed }) => ({ node, exitCode: exitCode ?? null, printed })))
    },
    check
  )
  const revision = check.earlier?.length
  return { end, evidence: { check: id, steps, undone: end.kind !== 'not-undone', ...(revision ? { revision } : {}) } }
}

/** Runs all checks on controllers as they are, and leaves them as the experiments leave them. */
export const examineNow = async (lab: OpenLab, options: ExamineOptions): Promise<Examined> => {
  const { study, locale, job } = options
  const labs = options.labs.filter((one) => !isOfQuestions(one))
  const reader = new FactsReader(lab.controllers, slownessOf(lab))
  const checker = openChecker(lab, study, locale)
  /** Another try repeats only the experiments that could not look. */
  const judged = new Map<string, Performed>()
  const attempt = async () => {
    const experiments: Submission['experiments'] = []
    let looks: readonly RecordedProbeRun[] = []
    const onProbeRun = (seen: RecordedProbeRun): void => {
      looks = [...looks.filter(({ sections }) => !sections.every((name) => seen.sections.includes(name))), seen]
    }
    const run = async (of: CourseLab, check: BehaviourCheck): Promise<ExperimentEnd> => {
      const id = `${of.id}.${check.id}`
      // An experiment has more steps once other checks have passed.
      const key = JSON.stringify([id, check.experiment])
      const performed = judged.get(key) ?? (await perform(lab, options, id, check))
      if (performed.end.kind !== 'not-looked') judged.set(key, performed)
      experiments.push(performed.evidence)
      return performed.end
    }
    onProbeRun((await reader.probe({ facts: machineFacts, toExplain: [] })).recorded)
    const at = new Date().toISOString()
    const report = await checker.check(labs, { settle: true, ...job, onProbeRun, experiments: { run } })
    await requireRunning(lab, report)
    return { report, at, looks, experiments }
  }
  try {
    const { at, looks, experiments, ...checked } = await untilComplete(attempt, (milliseconds) => {
      job.report({ step: 'check-again' })
      return pause(milliseconds, job.signal)
    })
    const report = await openDifferenceFinder(lab, study).explain(checked.report)
    const probes = probesOf(factsToGrade(labs))
    const files = await forEachNode(async (node) => [...(await fetchConfiguration(lab.controllers, node, probes))])
    await noteChecked(lab.home, report, options.isByInstructor)
    return { report, at, evidence: { looks: looks.map(writable), experiments, files } }
  } finally {
    reader.close()
    checker.close()
  }
}

const writable = ({ at, sections, nodes }: RecordedProbeRun): Submission['looks'][number] => ({
  at,
  sections: [...sections],
  nodes
})

/** The grade for the results and the journal. */
export const gradeExamined = async (
  open: Pick<OpenLab, 'home'>,
  study: Study,
  labs: readonly CourseLab[],
  { report, at }: Examined,
  drills: readonly Drill[] = [],
  allowance?: Allowance
): Promise<Grade> => {
  const { course, seed, values } = study
  const journal = await readJournal(open.home)
  const recordings = (await readRecordings(open.home)).filter(isOfDrill)
  const exam = findExam(course, labs[0]?.id)
  const graded =
    drills.length === 0 ? [] : gradeDrills(ofExam({ course, drills, seed, journal, recordings }, exam)).graded
  const counted = exam ? { examDrills: new Map([[exam.id, graded]]) } : { drills: graded }
  return computeGrade({ labs, ...counted, grading: course.file.grading, values, journal, report, at, allowance })
}
