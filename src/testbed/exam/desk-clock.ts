// The desk of an exam keeps the time by itself, so that the end does not depend on the instructor's machine.

import { callError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { pause } from '../../base/pause.ts'
import { version } from '../../base/version.ts'
import type { Course } from '../../course/course.ts'
import { findExam } from '../../course/grading/exam.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { findAttempts } from '../../progress/journal/attempts.ts'
import { appendJournal, readAllLines } from '../../progress/journal/journal.ts'
import { readBriefing } from '../../progress/store/classroom.ts'
import { removeFile } from '../../progress/store/files.ts'
import { findHolder } from '../../progress/store/lock.ts'
import { readManifest } from '../../progress/store/manifest.ts'
import { type ExamState, findExamState } from '../../progress/study/schedule.ts'
import { findWantedTestbed } from '../host-services/host-services.ts'
import { stopTestbed } from '../machines/down.ts'
import { type TestbedContext, withTestbed } from '../machines/session.ts'
import { startStoppedControllers } from './exam.ts'

/** The periods are in milliseconds. The course is slow to read, and changes only if the exam is moved. */
const periods = { tick: 500, course: 10_000 } as const

export interface DeskExam {
  readonly state: ExamState
  readonly course: Course
  readonly extraMinutes: number
  /** The value is true if the learner or the clock has stopped the exam. */
  readonly isStopped: boolean
}

/** @returns a function that reads the present state of the desk's exam */
export const followDeskExam = ({ home, courseFolder }: TestbedContext): (() => Promise<DeskExam>) => {
  let loaded: { readonly course: Course; readonly at: number } | undefined
  return async () => {
    if (loaded === undefined || Date.now() > loaded.at + periods.course)
      loaded = { course: await loadCourse(courseFolder, { folder: home.cache, version }), at: Date.now() }
    const [{ course }, briefing, attempts] = [loaded, await readBriefing(home), findAttempts(await readAllLines(home))]
    const exam = findExam(course, briefing.exam)
    if (exam === undefined) throw callError('exam-not-in-course', { exam: briefing.exam ?? '' })
    const state = findExamState({ course, attempts, briefing }, exam, Date.now())
    return {
      state,
      course,
      extraMinutes: briefing.extraMinutes,
      isStopped: attempts.get(exam.id)?.stoppedAt !== undefined
    }
  }
}

/** Opening the testbed undoes a drill or an experiment that was cut off, so that its fault is not graded. */
const switchOff = async (context: TestbedContext, job: Job): Promise<void> => {
  await removeFile(context.home.drill)
  if ((await readManifest(context.home)) === undefined) return
  await withTestbed(context, 'to-switch', job, async (testbed) => {
    // `stopTestbed` notes the running services only if all controllers answer.
    if ((await testbed.controllers.inspect()).some(({ state }) => state === 'running'))
      await startStoppedControllers(testbed, job).catch(() => undefined)
    await stopTestbed(testbed, job)
  })
}

/**
 * Ends the exam when its time is over, or when the learner has stopped it. The controllers are switched off then, so no
 * job on them can work on. After a failure, the service starts this function again.
 * @param endPrograms ends the learner's UI and shells
 */
export const keepExamTime = async (
  context: TestbedContext,
  job: Job,
  endPrograms: () => Promise<unknown>
): Promise<never> => {
  const { home } = context
  for (const readExam = followDeskExam(context); ; await pause(periods.tick, job.signal)) {
    const { state, extraMinutes, isStopped } = await readExam()
    const exam = state.exam.id
    if (state.kind === 'over') {
      if (!isStopped) await appendJournal(home, { event: 'exam-stopped', exam, extraMinutes })
      await endPrograms()
      await switchOff(context, job)
      await appendJournal(home, { event: 'exam-ended', exam })
    }
    // The instructor may open the seat again before the exam is saved.
    if (state.kind === 'done' && (await findWantedTestbed(home)) !== undefined && !(await findHolder(home.lock)))
      await switchOff(context, job)
  }
}
