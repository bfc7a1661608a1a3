import { readClassAdjustments } from '../../../class/adjustments.ts'
import { largestExam, requireRoomForExam } from '../../../class/disks.ts'
import { errorOfAttempt, readAttemptOrError } from '../../../class/exam/attempt.ts'
import { findOffer, offerEndsAt } from '../../../class/exam/clock.ts'
import { DeskService } from '../../../class/exam/desk-service.ts'
import { Proctor } from '../../../class/exam/proctor.ts'
import { seatsOnServers } from '../../../class/exam/server-seats.ts'
import { Room } from '../../../class/room/room.ts'
import type { Learner } from '../../../class/store.ts'
import { examLock } from '../../../class/store.ts'
import type { ClassWork, Done } from '../../../class/work.ts'
import { callError, explained, QuorateError } from '../../../common/errors.ts'
import type { Course } from '../../../course/course.ts'
import { findExam } from '../../../course/grading/exam.ts'
import type { ScheduledExam } from '../../../course/schema/course.ts'
import { allowanceOf, isExcused } from '../../../grade/gradebook/adjustments.ts'
import { acquire } from '../../../lab/store/lock.ts'
import { pause } from '../../../runtime/pause.ts'
import { stripControl } from '../../../text/control.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { conclude, errorText, loadRules, lookingAtClass, numberOf, requireExam } from './common.ts'
import { ExamLog } from './exam-log.ts'
import { type ExamWork, failedIn, startAgain, switchTo } from './exam-seats.ts'

/** In milliseconds. The adjustments are read for each tick of the clocks, class and course less often. */
const periods = { tick: 1000, reload: 5000 } as const

/** After the last exam is saved, desks that hang hold up the end only for this time, in milliseconds. */
const returnLimit = 300_000

/** Counts an exam that is not saved as that learner's failure. */
const withUnsaved = (context: CliContext, exam: string, results: readonly Done<string>[]) =>
  Promise.all(
    results.map(async (done): Promise<Done<string>> => {
      const { learner } = done
      const attempt = await readAttemptOrError(context.home, learner, exam)
      const error = attempt && errorOfAttempt(exam, attempt)
      if (error === undefined || error.code === 'class-exam-removed') return done
      context.remark(`${learner.student}: ${context.paint('bad', errorText(context, error, learner))}`)
      return { learner, error }
    })
  )

/** The learners who can begin the exam, or continue it after `class reopen`. */
const findStarters = async ({ open }: ClassWork, exam: ScheduledExam): Promise<readonly Learner[]> => {
  const attempts = await Promise.all(
    open.record.learners.map((learner) => readAttemptOrError(open.home, learner, exam.id))
  )
  return open.record.learners.filter((_, index) => {
    const attempt = attempts[index]
    if (attempt instanceof QuorateError) return false
    const offer = findOffer(attempt)
    return attempt === undefined
      ? Date.now() < Date.parse(exam.closes)
      : offer !== undefined && Date.now() < offerEndsAt(offer)
  })
}

const watch = async (context: CliContext, work: ExamWork, firstCourse: Course, first: ScheduledExam): Promise<void> => {
  const { open } = work
  const texts = context.messages.class.exam
  const log = new ExamLog(context, firstCourse, first.id)
  const [room, desks] = [new Room(work), new DeskService(work, first.id, context.messages.exam.saved, log.error)]
  const wordsOf = (error: unknown): string =>
    stripControl(explained(error, context.home.folder).render(context.messages).message)
  const noticeOf = (left: number): string =>
    left > 0 ? context.messages.exam.warning(left) : context.messages.exam.ended
  const seats = seatsOnServers(work, first.id, { room, desks, onSaved: log.saved, wordsOf, noticeOf })
  const proctor = new Proctor(seats, log.event)
  const over = new AbortController()
  let [course, loadedAt, isPrepared] = [firstCourse, Date.now(), false]

  const prepare = async (): Promise<void> => {
    const isOpen = Date.now() < Date.parse(first.closes)
    const only = isOpen ? undefined : (await findStarters(work, first)).map(({ id }) => id)
    const failed = only?.length === 0 ? [] : failedIn(await switchTo(context, work, first.id, only))
    isPrepared = true
    const closes = log.date(first.closes)
    context.remark(isOpen ? texts.watching({ opens: log.date(first.opens), closes }) : texts.closed(closes))
    await startAgain(context, work, first.id, failed, over.signal)
  }

  const tick = async (): Promise<boolean> => {
    if (isPrepared && Date.now() > loadedAt + periods.reload) {
      loadedAt = Date.now()
      try {
        await open.reload()
        course = (await loadRules(context, work)).course
      } catch (error) {
        // A file that is damaged, or is just being replaced, must not stop the clocks.
        log.error(undefined, error)
      }
    }
    const { adjustmentsOf, problems } = await readClassAdjustments(open, course, context)
    for (const problem of problems) log.error(undefined, problem)
    desks.adjustmentsOf = isPrepared ? adjustmentsOf : undefined
    const extraMinutesOf = (learner: Learner): number => allowanceOf(adjustmentsOf(learner))?.extraMinutes ?? 0
    const exam = findExam(course, first.id) ?? first
    return proctor.tick({ exam, learners: open.record.learners, extraMinutesOf, hasWrongEntries: problems.length > 0 })
  }

  // Beside the clocks: after an interruption, they must not wait for a server that is slow to prepare.
  const preparing = prepare().catch((error: unknown) => {
    log.error(undefined, error)
    isPrepared = true
  })
  try {
    for (let busyAt = Date.now(); ; await pause(periods.tick, context.job.signal)) {
      if (!(await tick()) || desks.adjustmentsOf === undefined) busyAt = Date.now() + periods.tick
      else if (desks.isIdleSince(busyAt) || Date.now() > busyAt + returnLimit) return
    }
  } finally {
    if (context.job.signal.aborted) context.remark(texts.interrupted(first.id))
    over.abort()
    await Promise.all([preparing, proctor.settle()])
    await desks.settle()
    room.close()
  }
}

/** `quorate class exam EXAM`: holds an exam. It runs until the exam is over for everybody, and can be repeated. */
export const run: CommandHandler<[string, { readonly disk?: string; readonly desksOnly?: boolean }?]> = (
  context,
  id,
  options = {}
) =>
  lookingAtClass(context, async (work) => {
    const { course, adjustmentsOf } = await loadRules(context, work)
    const { record } = work.open
    const exam = requireExam(course, id)
    if (record.exam !== undefined && record.exam !== id) throw callError('exam-other-held', { exam: record.exam })
    const disk = numberOf('--disk', options.disk, Math.min(largestExam, record.disk), 0.1, 1000)
    // The clocks of an exam that has begun go on in any case.
    if (record.exam === undefined) {
      const starters = (await findStarters(work, exam)).filter((learner) => !isExcused(adjustmentsOf(learner), id))
      await requireRoomForExam(work, starters, disk)
    }
    const lock = await acquire(examLock(context.home), context.lab.command)
    try {
      await watch(context, { ...work, desksOnly: options.desksOnly }, course, exam)
      const results = await withUnsaved(context, id, await switchTo(context, work, undefined))
      const next = context.messages.class.exam.next(id)
      if (results.some((done) => 'error' in done)) context.remark(next)
      return conclude(context, results, next)
    } finally {
      await lock.release()
    }
  })
