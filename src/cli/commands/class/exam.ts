import { existsSync } from 'node:fs'
import { callError, toQuorateError } from '../../../base/errors.ts'
import { pause } from '../../../base/pause.ts'
import { stripControl } from '../../../base/text/control.ts'
import { readClassAdjustments } from '../../../class/adjustments.ts'
import { largestExam, requireRoomForExam } from '../../../class/disks.ts'
import {
  findAttemptError,
  isAwaitingGrade,
  listClassAttempts,
  readAttemptOrError
} from '../../../class/exam/attempt.ts'
import { DeskService } from '../../../class/exam/desk-service.ts'
import { getExamGradesFolder } from '../../../class/exam/grades.ts'
import { holdExamLock } from '../../../class/exam/heartbeat.ts'
import { bringAllBack, type ExamWork, listDueMoves, listMoves, SeatMover } from '../../../class/exam/moves.ts'
import { Notices } from '../../../class/exam/notices.ts'
import { Proctor } from '../../../class/exam/proctor.ts'
import { createExamSeats } from '../../../class/exam/server-seats.ts'
import { Room } from '../../../class/room/room.ts'
import type { ClassMember } from '../../../class/store.ts'
import type { ClassWork, Done } from '../../../class/work.ts'
import type { Course } from '../../../course/course.ts'
import { extendExam, findExam } from '../../../course/grading/exam.ts'
import type { Exam } from '../../../course/schema/course.ts'
import { findAllowance } from '../../../grading/gradebook/adjustments.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { explainError, loadRules, parseNumberOption, printResults, requireExam, withClass } from './common.ts'
import { ExamLog } from './exam-log.ts'
import { adviseGradebook, gradeLearners } from './grade.ts'

/** The periods are in ms. The adjustments are read at each tick of the clocks, the class and the course less often. */
const periods = { tick: 1000, reload: 5000 } as const

/** Counts an exam that is not saved as that learner's failure. */
const failUnsavedExams = (context: CliContext, exam: string, results: readonly Done<string>[]) =>
  Promise.all(
    results.map(async (done): Promise<Done<string>> => {
      const { learner } = done
      const attempt = await readAttemptOrError(context.home, learner, exam)
      const error = attempt && findAttemptError(exam, attempt)
      if (error === undefined || error.code === 'class-exam-removed') return done
      context.remark(`${learner.student}: ${context.paint('bad', explainError(context, error, learner))}`)
      return { learner, error }
    })
  )

const watch = async (context: CliContext, work: ExamWork, firstCourse: Course, first: Exam): Promise<void> => {
  const { open } = work
  const texts = context.messages.class.exam
  const log = new ExamLog(context, firstCourse, first.id)
  const [room, desks] = [new Room(work), new DeskService(work, first.id, log.error)]
  const wordsOf = (error: unknown): string =>
    stripControl(toQuorateError(error, context.home.folder).render(context.messages).message)
  const seats = createExamSeats(work, first.id, { room, desks, onSaved: log.saved, wordsOf })
  const proctor = new Proctor(seats, log.event)
  let [course, exam, loadedAt] = [firstCourse, first, Date.now()]
  const planMoves = async () => listDueMoves(work, await listMoves(work, exam, desks.adjustmentsOf, proctor.answeredAt))
  const mover = new SeatMover(context, work, first.id, planMoves, (error) => log.error(undefined, error))

  const announce = (): void => {
    const [isOpen, closes] = [Date.now() < Date.parse(first.closes), log.date(first.closes)]
    context.remark(isOpen ? texts.watching({ opens: log.date(first.opens), closes }) : texts.closed(closes))
  }

  const tick = async (): Promise<boolean> => {
    if (Date.now() > loadedAt + periods.reload) {
      loadedAt = Date.now()
      try {
        await open.reload()
        course = (await loadRules(context, work)).course
      } catch (error) {
        // A file that is damaged, or is just being replaced, must not stop the clocks.
        log.error(undefined, error)
      }
    }
    const { adjustmentsOf, problems } = await readClassAdjustments(open, course)
    for (const problem of problems) log.error(undefined, problem)
    desks.adjustmentsOf = adjustmentsOf
    const extraMinutesOf = (learner: ClassMember): number => findAllowance(adjustmentsOf(learner))?.extraMinutes ?? 0
    exam = findExam(course, first.id) ?? first
    return proctor.tick({
      examOf: (learner) => extendExam(exam, findAllowance(adjustmentsOf(learner))?.due),
      learners: open.register.learners,
      extraMinutesOf,
      hasWrongEntries: problems.length > 0
    })
  }

  try {
    await tick()
    mover.begin(announce)
    while (!(await tick()) || mover.isBusy) {
      mover.beginIfDue()
      await pause(periods.tick, context.job.signal)
    }
  } finally {
    if (context.job.signal.aborted) context.remark(texts.interrupted(first.id))
    await Promise.all([mover.settle(), proctor.settle()])
    await desks.settle()
    room.close()
  }
}

/** Holds an exam until it is over for everybody, and all learners have their own seats back. */
const holdExam = async (
  context: CliContext,
  work: Omit<ExamWork, 'notices'>,
  course: Course,
  exam: Exam
): Promise<readonly Done<string>[]> => {
  await using _lock = await holdExamLock(context.home, context.lab.command)
  const examWork = { ...work, notices: new Notices(work, context.messages.class.exam.notice) }
  await watch(context, examWork, course, exam)
  return await failUnsavedExams(context, exam.id, await bringAllBack(context, examWork, exam.id))
}

/** Grades the saved exams that have no grade yet. Until then, their only copy is on a server. */
const gradeCollected = async (context: CliContext, { open }: ClassWork, exam: string) => {
  const names: string[] = []
  for (const learner of open.register.learners) {
    const attempt = (await listClassAttempts(context.home, learner)).find((listed) => listed.exam === exam)
    if (attempt !== undefined && isAwaitingGrade(attempt)) names.push(learner.student)
  }
  if (names.length === 0) return []
  context.remark(context.messages.class.exam.grading(names.length))
  const options = { out: getExamGradesFolder(context.home, exam), lab: [exam] }
  return (await gradeLearners({ ...context, isCourseNamed: false }, names, options, 'exam')).results
}

/** Runs `quorate class exam EXAM`, which holds an exam, and grades the exam at its end. The call can be repeated. */
export const run: CommandHandler<[string, { readonly disk?: string; readonly desksOnly?: boolean }?]> = (
  context,
  id,
  options = {}
) =>
  withClass(context, async (work) => {
    const { course, adjustmentsOf } = await loadRules(context, work)
    const { register } = work.open
    const exam = requireExam(course, id)
    if (register.exam !== undefined && register.exam !== id) throw callError('exam-other-held', { exam: register.exam })
    const disk = parseNumberOption('--disk', options.disk, Math.min(largestExam, register.disk), 0.1, 1000)
    // The clocks of an exam that has begun go on in any case.
    if (register.exam === undefined) {
      const moves = await listMoves(work, exam, adjustmentsOf)
      await requireRoomForExam(
        work,
        register.learners.filter((learner) => moves.get(learner.id) === 'exam'),
        disk
      )
    }
    const collected = await holdExam(context, { ...work, desksOnly: options.desksOnly }, course, exam)
    const [graded, out] = [await gradeCollected(context, work, id), getExamGradesFolder(context.home, id)]
    const results = collected.map(
      (done) => graded.find((other) => other.learner.id === done.learner.id && 'error' in other) ?? done
    )
    const next = existsSync(out) ? adviseGradebook(context, out, [id]) : undefined
    if (next !== undefined && results.some((done) => 'error' in done)) context.remark(next)
    return printResults(context, results, next)
  })
