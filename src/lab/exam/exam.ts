// Begins and ends an exam on the controllers.

import type { Job } from '../../common/job.ts'
import { forEachNode, topologyOf } from '../../common/topology.ts'
import type { Course } from '../../course/course.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { courseInExam, startingLabs } from '../../course/grading/exam.ts'
import type { ScheduledExam } from '../../course/schema/course.ts'
import { drawValues } from '../../course/variables.ts'
import { rollBack } from '../snapshots/rollback.ts'
import { endSnapshotName, findSnapshot, sittingKey, untouched } from '../snapshots/snapshot-names.ts'
import { restoreSnapshot, saveSnapshot } from '../snapshots/snapshots.ts'
import type { OnSolve } from '../solving/solve.ts'
import { runningAttempt } from '../store/attempts.ts'
import { type Briefing, readBriefing } from '../store/classroom.ts'
import { appendJournal, readJournal } from '../store/journal.ts'
import { readLearner } from '../store/learner.ts'
import type { OpenLab } from '../store/open-lab.ts'
import {
  enterSitting,
  hasSnapshotKey,
  leaveSitting,
  prepareControllers,
  saveHomework,
  saveStartPoint,
  startAll
} from '../workspace/prepare.ts'

/** Brings back the end of the last sitting, if these controllers still have it. */
const restoreLastSitting = async (
  open: OpenLab,
  { exam, sitting, running }: NonNullable<Briefing['reopened']>,
  job: Job
): Promise<void> => {
  const key = sittingKey(exam, sitting - 1)
  if (!(await hasSnapshotKey(open, key))) return
  const first = findSnapshot(open.record, untouched)
  const machines = await forEachNode(async (node) => running?.[node] ?? first.machines[node])
  await restoreSnapshot(open, { ...first, name: endSnapshotName({ id: exam }), key, machines }, job)
}

/**
 * Saves the homework, builds the starting point with the values of the exam, and starts the clock. For a learner who has got new
 * controllers during the exam, the clock keeps running.
 * @param course the whole course
 */
export const beginExam = async (
  before: OpenLab,
  course: Course,
  exam: ScheduledExam,
  job: Job,
  { onSolve, extraMinutes }: { readonly onSolve: OnSolve; readonly extraMinutes: number | undefined }
): Promise<void> => {
  const { home, record } = before
  const begun = { event: 'exam-begun', exam: exam.id, extraMinutes } as const
  // A desk can get an older journal back, beside the controllers of the exam.
  if (record.homework && runningAttempt(await readJournal(home)) === undefined) return appendJournal(home, begun)
  const values = drawValues(course.file.variables, (await readLearner(home)).seed, topologyOf(record.prefix), exam.id)
  const inExam = courseInExam(course, exam)
  const solved = startingLabs(course, exam, (await loadDrills(inExam)).all)
  const saved = await saveHomework(before, job)
  const open = await saveStartPoint(
    await prepareControllers(saved, { solved, labs: inExam.labs, values, onSolve }, job),
    job
  )
  const { reopened } = await readBriefing(home)
  if (reopened?.exam === exam.id) await restoreLastSitting(open, reopened, job)
  await enterSitting(open, begun)
}

/** Saves the controllers for the grade, unless that is done. */
export const saveExam = async (open: OpenLab, exam: ScheduledExam, job: Job): Promise<OpenLab> => {
  if (open.record.snapshots.some(({ name }) => name === endSnapshotName(exam))) return open
  await startAll(open, job)
  return { ...open, record: await saveSnapshot(open, endSnapshotName(exam), job) }
}

/** Brings the homework back, after an exam or a challenge. */
export const endSitting = async (open: OpenLab, { id }: { readonly id: string }, job: Job): Promise<void> =>
  rollBack(await leaveSitting(open, id, job), 'keep', job)
