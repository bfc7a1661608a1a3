// This module begins and ends an exam on the controllers.

import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { nodeNames } from '../../base/topology.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { listStartingLabs } from '../../course/grading/exam.ts'
import type { Exam } from '../../course/schema/course.ts'
import { findAttempts, findRunningAttempt } from '../../progress/journal/attempts.ts'
import { appendJournal, readAllLines } from '../../progress/journal/journal.ts'
import { findSnapshot, leftPoint, nameEndSnapshot, untouched } from '../../progress/snapshots/snapshot-names.ts'
import { readBriefing } from '../../progress/store/classroom.ts'
import { removeFile } from '../../progress/store/files.ts'
import { readManifest, type TestbedManifest } from '../../progress/store/manifest.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { makeWorkspaceId } from '../../progress/store/workspace-id.ts'
import { openStudy } from '../../progress/study/study.ts'
import { prepareExamRepairs } from '../challenge/repair-start.ts'
import { noteOwner } from '../machines/lost.ts'
import { type TestbedContext, withTestbed } from '../machines/session.ts'
import { dropSnapshots, findLastHomework } from '../snapshots/parking.ts'
import { waitUntilUp } from '../snapshots/readiness.ts'
import { moveToWorkspace, restoreReturnPoint } from '../snapshots/rollback.ts'
import { saveSnapshot } from '../snapshots/snapshots.ts'
import type { OnSolve } from '../solving/solve.ts'
import { prepareControllers } from '../workspace/prepare.ts'
import { createWorkspace, withSwitch } from '../workspace/switch.ts'

/** Tells whether the controllers hold this exam. They do not if its start was killed, or if they were replaced. */
export const isExamOpen = ({ workspace, returnTo }: TestbedManifest, { id }: Exam): boolean =>
  workspace === makeWorkspaceId('exam', id) && returnTo === undefined

/**
 * Saves the open workspace, builds that of the exam, and starts the clock. For a learner who has got new controllers
 * during the exam, the clock keeps running.
 */
export const beginExam = (
  context: TestbedContext,
  exam: Exam,
  job: Job,
  { onSolve, extraMinutes }: { readonly onSolve: OnSolve; readonly extraMinutes: number | undefined }
): Promise<void> =>
  withSwitch(context, job, async (before) => {
    const { home } = before
    const id = makeWorkspaceId('exam', exam.id)
    const startClock = async (): Promise<void> => {
      if (findRunningAttempt(await readAllLines(home)) === undefined)
        await appendJournal(home, { event: 'exam-begun', exam: exam.id, extraMinutes })
    }
    // The controllers of a reopened exam are still as the learner has left them.
    if (isExamOpen(before.manifest, exam)) return startClock()
    const { course, whole, seed, values } = await openStudy(home, context.courseFolder, id)
    const start = {
      solved: listStartingLabs(whole.course, exam, (await loadDrills(course)).all),
      labs: course.labs,
      values,
      onSolve
    }
    const prepare = (open: Testbed): Promise<Testbed> =>
      course.labs.some(({ challenge }) => challenge === 'repair')
        ? prepareExamRepairs(open, { exam: exam.id, seed }, start, job)
        : prepareControllers(open, start, job)
    await createWorkspace(before, { id, start: { name: untouched }, prepare, enter: startClock }, job)
  })

export const startStoppedControllers = async (open: Testbed, job: Job): Promise<void> => {
  if ((await open.controllers.inspect()).every(({ state }) => state === 'running')) return
  job.report({ step: 'start-controllers' })
  await open.controllers.thaw(nodeNames)
  await open.controllers.start(nodeNames)
  await waitUntilUp(open, job)
}

/** Keeps only the end of the exam, as the state in which its workspace is left. */
const keepOnlyEnd = async (open: Testbed, exam: Exam, job: Job): Promise<Testbed> => {
  const name = nameEndSnapshot(exam)
  const isSaved = open.manifest.snapshots.some((snapshot) => snapshot.name === name)
  // Controllers can only be saved while all of them run. A learner may have switched a controller off.
  if (!isSaved) await startStoppedControllers(open, job)
  const manifest = isSaved ? open.manifest : await saveSnapshot(open, name, job)
  const end = findSnapshot(manifest, name)
  const smaller = dropSnapshots(manifest, manifest.workspace, manifest.snapshots)
  return { ...open, manifest: { ...smaller, snapshots: [end, { ...end, name: leftPoint }] } }
}

/**
 * Saves the controllers for the grade, and brings the homework back. If an instructor holds the exam, the function only
 * stops the exam.
 * @returns whether the homework is back
 * @throws environment error `exam-destroyed`
 */
export const endExam = async (
  context: TestbedContext,
  exam: Exam,
  job: Job,
  onReturning: () => void
): Promise<boolean> => {
  const { home } = context
  const stop = async (): Promise<void> => {
    if (findAttempts(await readAllLines(home)).get(exam.id)?.stoppedAt === undefined)
      await appendJournal(home, { event: 'exam-stopped', exam: exam.id })
  }
  const end = (): Promise<void> => appendJournal(home, { event: 'exam-ended', exam: exam.id })
  if ((await readBriefing(home)).exam === exam.id) return stop().then(() => false)
  if ((await readManifest(home)) === undefined) {
    await stop().then(end)
    throw environmentError('exam-destroyed', {})
  }
  // A drill that still runs ends with the exam, and counts nothing.
  await removeFile(home.drill)
  await withTestbed(context, 'exclusively', job, async (open) => {
    if (!isExamOpen(open.manifest, exam)) return stop().then(end)
    const saved = await keepOnlyEnd(open, exam, job)
    await stop()
    onReturning()
    const back = await moveToWorkspace(saved, findLastHomework(saved.manifest))
    await end()
    await restoreReturnPoint(back, 'keep', job)
  })
  await noteOwner(context)
  return true
}
