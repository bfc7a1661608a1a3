import { type Course, type CourseLab, isStandalone, neededFor } from '../../course/course.ts'
import { isInExam } from '../../course/exam.ts'
import { callError, environmentError } from '../../errors.ts'
import type { Job } from '../../job.ts'
import { doneSnapshotName, startSnapshotName, untouched } from '../snapshots/snapshot-names.ts'
import { requireAllServices, restoreSnapshot, saveSnapshot } from '../snapshots/snapshots.ts'
import { forgetEarlier } from '../store/earlier.ts'
import type { Home } from '../store/home.ts'
import { appendJournal, type JournalLine, readJournal } from '../store/journal.ts'
import type { OpenLab } from '../store/open-lab.ts'
import { type LabRecord, readRecord } from '../store/record.ts'
import { providePackages } from './packages.ts'
import { makeDefects, solveForLearner } from './solve.ts'
import { closureError, noteOpened, type Study } from './study.ts'

const has = ({ record }: OpenLab, name: string): boolean => record.snapshots.some((snapshot) => snapshot.name === name)

/** Whether a lab has no snapshot of its start, and the controllers are still at that start. Only `goTo` reaches that of a standalone lab. */
export const needsStartSnapshot = async (open: OpenLab, course: Course, lab: CourseLab): Promise<boolean> =>
  !isStandalone(course, lab) &&
  !has(open, startSnapshotName(lab)) &&
  firstWorkOn([lab], await readJournal(open.home)) === undefined

/** Opens a lab of the course. Before any work on it, it saves a snapshot of the start. */
export const openCourseLab = async (open: OpenLab, study: Study, lab: CourseLab, job: Job): Promise<OpenLab> => {
  await noteOpened(open.home, study, lab)
  if (!(await needsStartSnapshot(open, study.course, lab))) return open
  return { ...open, record: await saveSnapshot(open, startSnapshotName(lab), job, { lab: lab.id }) }
}

const restoreByName = async (open: OpenLab, name: string, job: Job): Promise<OpenLab> => {
  const snapshot = open.record.snapshots.find((candidate) => candidate.name === name)
  if (snapshot === undefined) throw environmentError('lab-absent', {})
  const restored = await restoreSnapshot(open, snapshot, job)
  await forgetEarlier(open.home)
  return requireAllServices(restored)
}

const before = (course: Course, lab: CourseLab): readonly CourseLab[] =>
  course.labs.slice(
    0,
    course.labs.findIndex(({ id }) => id === lab.id)
  )

/** Called before a task of an earlier lab is solved, to show progress. */
export type OnSolve = (lab: CourseLab, task: string) => void

/**
 * Brings the controllers to the start of a lab: from its own snapshot, or from the nearest earlier one by solving the
 * labs in between.
 * @throws call error `exam-no-help` where a lab of an exam would have to be solved
 */
export const goTo = async (
  open: OpenLab,
  study: Study,
  lab: CourseLab,
  job: Job,
  onSolve: OnSolve
): Promise<OpenLab> => {
  const there = has(open, startSnapshotName(lab))
    ? await restoreByName(open, startSnapshotName(lab), job)
    : await solveUpTo(open, study, lab, job, onSolve)
  await appendJournal(open.home, { event: 'went-to', lab: lab.id }, { event: 'opened', lab: lab.id })
  return there
}

/** A snapshot, and the labs to solve after it. */
interface StartingPoint {
  readonly snapshot: string
  readonly between: readonly CourseLab[]
}

/** Whether the event means that some of the lab was done on the controllers. */
const showsWork = (line: JournalLine): boolean =>
  line.event === 'solved' ||
  line.event === 'passed' ||
  (line.event === 'checked' && Object.values(line.checks).includes('pass'))

/** The first time that some of these labs was done on these controllers. */
const firstWorkOn = (labs: readonly CourseLab[], journal: readonly JournalLine[]): string | undefined =>
  journal
    .slice(journal.findLastIndex(({ event }) => event === 'lab-created') + 1)
    .find((line) => showsWork(line) && 'lab' in line && labs.some(({ id }) => id === line.lab))?.at

/**
 * The nearest snapshot before a lab: the end or start of an earlier lab, else the untouched controllers. Because labs
 * can be done in any order, a snapshot that may contain work on this lab or a later one is not used.
 */
export const nearestBefore = (
  lab: CourseLab,
  course: Course,
  { snapshots }: Pick<LabRecord, 'snapshots'>,
  journal: readonly JournalLine[]
): StartingPoint => {
  if (isStandalone(course, lab)) return { snapshot: untouched, between: neededFor(course, lab) }
  const earlier = before(course, lab).filter((one) => !isStandalone(course, one))
  const tooLate = firstWorkOn(
    course.labs.filter((one) => !earlier.includes(one)),
    journal
  )
  const isClean = (name: string): boolean =>
    snapshots.some((one) => one.name === name && (tooLate === undefined || one.createdAt < tooLate))
  const points = earlier.flatMap((one, index): StartingPoint[] => [
    { snapshot: startSnapshotName(one), between: earlier.slice(index) },
    { snapshot: doneSnapshotName(one), between: earlier.slice(index + 1) }
  ])
  return points.findLast(({ snapshot }) => isClean(snapshot)) ?? { snapshot: untouched, between: earlier }
}

/** The labs that `goTo` would solve on its way. */
export const labsToSolve = async (home: Home, course: Course, lab: CourseLab): Promise<readonly CourseLab[]> => {
  const record = await readRecord(home)
  if (record === undefined || record.snapshots.some(({ name }) => name === startSnapshotName(lab))) return []
  return nearestBefore(lab, course, record, await readJournal(home)).between
}

const solveUpTo = async (open: OpenLab, study: Study, lab: CourseLab, job: Job, onSolve: OnSolve): Promise<OpenLab> => {
  const { snapshot, between } = nearestBefore(lab, study.course, open.record, await readJournal(open.home))
  const asked = between.find(({ id }) => isInExam(study.course, id))
  if (asked !== undefined) throw callError('exam-no-help', { lab: asked.id })
  const [closed] = between.flatMap(({ id }) => closureError(study, id) ?? [])
  if (closed !== undefined) throw closed
  const back = await restoreByName(open, snapshot, job)
  for (const candidate of between) {
    await solveForLearner(back, candidate, study.values, job, {
      onTask: (task) => onSolve(candidate, task)
    })
  }
  await providePackages(back, lab, job)
  await makeDefects(back, lab, study.values, job)
  return { ...back, record: await saveSnapshot(back, startSnapshotName(lab), job, { lab: lab.id }) }
}
