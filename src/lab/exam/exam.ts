// Begins and ends an exam on the controllers.

import { isInDesk } from '../../common/desk.ts'
import { environmentError } from '../../common/errors.ts'
import type { Job } from '../../common/job.ts'
import { forEachNode, nodeNames } from '../../common/topology.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { startingLabs } from '../../course/grading/exam.ts'
import type { ScheduledExam } from '../../course/schema/course.ts'
import { pause } from '../../runtime/pause.ts'
import { noteOwner } from '../machines/lost.ts'
import { type LabContext, withLab } from '../machines/session.ts'
import { findLastHomework, withoutSnapshots } from '../snapshots/parking.ts'
import { waitUntilUp } from '../snapshots/readiness.ts'
import { moveToWorkspace, rollBack } from '../snapshots/rollback.ts'
import { endSnapshotName, findSnapshot, leftPoint, sittingKey, untouched } from '../snapshots/snapshot-names.ts'
import { restoreSnapshot, saveSnapshot } from '../snapshots/snapshots.ts'
import type { OnSolve } from '../solving/solve.ts'
import { type Attempt, attemptsOf, runningAttempt } from '../store/attempts.ts'
import { snapshotBackups } from '../store/backups.ts'
import { type Briefing, isHeld, readBriefing } from '../store/classroom.ts'
import { removeFile } from '../store/files.ts'
import type { Home } from '../store/home.ts'
import { appendJournal, readAllLines } from '../store/journal.ts'
import type { OpenLab } from '../store/open-lab.ts'
import { type LabRecord, readRecord } from '../store/record.ts'
import { makeWorkspaceId } from '../store/workspace-id.ts'
import { openStudy } from '../study/study.ts'
import { hasSnapshotKey, prepareControllers } from '../workspace/prepare.ts'
import { createWorkspace, withSwitch } from '../workspace/switch.ts'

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

/** Whether the controllers hold this exam. They do not after its start was killed, or after they were replaced. */
export const isExamOpen = ({ workspace, returnTo }: LabRecord, { id }: ScheduledExam): boolean =>
  workspace === makeWorkspaceId('exam', id) && returnTo === undefined

/**
 * Saves the open workspace, builds that of the exam, and starts the clock. For a learner who has got new controllers during the
 * exam, the clock keeps running.
 */
export const beginExam = (
  context: LabContext,
  exam: ScheduledExam,
  job: Job,
  { onSolve, extraMinutes }: { readonly onSolve: OnSolve; readonly extraMinutes: number | undefined }
): Promise<void> =>
  withSwitch(context, job, async (before) => {
    const { home } = before
    const id = makeWorkspaceId('exam', exam.id)
    const startClock = async (): Promise<void> => {
      if (runningAttempt(await readAllLines(home)) === undefined)
        await appendJournal(home, { event: 'exam-begun', exam: exam.id, extraMinutes })
    }
    // A desk can get an older journal back, beside the controllers of the exam.
    if (isExamOpen(before.record, exam)) return startClock()
    const { course, whole, values } = await openStudy(home, context.courseFolder, id)
    const start = {
      solved: startingLabs(whole.course, exam, (await loadDrills(course)).all),
      labs: course.labs,
      values,
      onSolve
    }
    const enter = async (open: OpenLab): Promise<void> => {
      const { reopened } = await readBriefing(home)
      if (reopened?.exam === exam.id) await restoreLastSitting(open, reopened, job)
      await startClock()
    }
    const prepare = (open: OpenLab): Promise<OpenLab> => prepareControllers(open, start, job)
    await createWorkspace(before, { id, start: { name: untouched }, prepare, enter }, job)
  })

/** Keeps only the end of the exam, as the state in which its workspace is left. */
const keepOnlyEnd = async (open: OpenLab, exam: ScheduledExam, job: Job): Promise<OpenLab> => {
  const name = endSnapshotName(exam)
  const isSaved = open.record.snapshots.some((snapshot) => snapshot.name === name)
  // Controllers can only be saved while all run. A learner may have switched one off.
  if (!isSaved && (await open.controllers.inspect()).some(({ state }) => state !== 'running')) {
    job.report({ step: 'start-controllers' })
    await open.controllers.thaw(nodeNames)
    await open.controllers.start(nodeNames)
    await waitUntilUp(open, job)
  }
  const record = isSaved ? open.record : await saveSnapshot(open, name, job)
  const end = findSnapshot(record, name)
  const smaller = withoutSnapshots(record, record.workspace, record.snapshots)
  return { ...open, record: { ...smaller, snapshots: [end, { ...end, name: leftPoint }] } }
}

/** In a class, the instructor's machine saves the exam. @param onWait is called if that has not happened yet */
const waitForInstructor = async (
  home: Home,
  { exam, sitting }: Attempt,
  job: Job,
  onWait: () => void
): Promise<void> => {
  if (isHeld(await readBriefing(home), exam, sitting)) onWait()
  while (isHeld(await readBriefing(home), exam, sitting)) await pause(1000, job.signal)
  // For the case that the exam is reopened.
  await snapshotBackups(home, 'save', sittingKey(exam, sitting))
}

/** Saves the controllers for the grade, and brings the homework back. @throws environment error `exam-destroyed` */
export const endExam = async (
  context: LabContext,
  exam: ScheduledExam,
  job: Job,
  tell: (stage: 'waiting' | 'returning') => void
): Promise<void> => {
  const { home } = context
  const readAttempt = async (): Promise<Attempt | undefined> => attemptsOf(await readAllLines(home)).get(exam.id)
  const stop = async (): Promise<void> => {
    if ((await readAttempt())?.stoppedAt === undefined)
      await appendJournal(home, { event: 'exam-stopped', exam: exam.id })
  }
  const end = (): Promise<void> => appendJournal(home, { event: 'exam-ended', exam: exam.id })
  const attempt = await readAttempt()
  if (isInDesk() && attempt) await stop().then(() => waitForInstructor(home, attempt, job, () => tell('waiting')))
  if ((await readRecord(home)) === undefined) {
    await stop().then(end)
    throw environmentError('exam-destroyed', {})
  }
  // A drill that still runs ends with the exam, and counts nothing.
  await removeFile(home.drill)
  await withLab(context, isInDesk() ? 'to-replace' : 'exclusively', job, async (open) => {
    if (!isExamOpen(open.record, exam)) return stop().then(end)
    const saved = isInDesk() ? open : await keepOnlyEnd(open, exam, job)
    await stop()
    tell('returning')
    const back = await moveToWorkspace(saved, findLastHomework(saved.record))
    await end()
    await rollBack(back, 'keep', job)
  })
  await noteOwner(context)
}
