import { quoteShellWord } from '../../../base/text/shell-word.ts'
import type { ClassAdjustments } from '../../../class/adjustments.ts'
import { isCopyTooOld } from '../../../class/backup/fetch.ts'
import { getFetchLog } from '../../../class/backup/scheduler.ts'
import { fetchDisks } from '../../../class/disks.ts'
import { isAwaitingGrade, listBegunExams, listClassAttempts, listDamagedAttempts } from '../../../class/exam/attempt.ts'
import { findOffer, findUnusedMinutes } from '../../../class/exam/clock.ts'
import { findExamProcess } from '../../../class/exam/heartbeat.ts'
import { getGradingLock } from '../../../class/locks.ts'
import { isFillingUp } from '../../../class/servers/disk.ts'
import type { ClassMember, ClassRegister } from '../../../class/store.ts'
import type { ClassWork } from '../../../class/work.ts'
import type { Course } from '../../../course/course.ts'
import { listExams } from '../../../course/grading/exam.ts'
import { findAllowance } from '../../../grading/gradebook/adjustments.ts'
import { findHolder } from '../../../progress/store/lock.ts'
import { isOpenAt } from '../../../progress/study/schedule.ts'
import type { CliContext } from '../../context.ts'
import { explainError } from './common.ts'

/** Says which copies of the progress are too old, and whether the scheduler is missing. */
export const listCopyWarnings = ({ home, messages }: CliContext, register: ClassRegister): readonly string[] => {
  const names = register.learners.flatMap((learner) => (isCopyTooOld(learner, Date.now()) ? learner.student : []))
  const texts = messages.class.schedule
  return [
    ...(register.schedule === undefined ? [texts.missing] : []),
    ...(names.length > 0 ? [texts.tooOld({ names, log: register.schedule && getFetchLog(home) })] : [])
  ]
}

/** The room shows these warnings above its learners until their cause is gone. */
export const listWarnings = async (
  context: CliContext,
  work: ClassWork,
  { course, adjustmentsOf, problems }: ClassAdjustments & { readonly course: Course }
): Promise<readonly string[]> => {
  const texts = context.messages.class
  const { learners, exam: held } = work.open.register
  const warningsFor = async (learner: ClassMember): Promise<readonly string[]> => {
    const [last] = await listClassAttempts(context.home, learner)
    const isOpen = last !== undefined && last.gradedAt === undefined && findOffer(last) === undefined
    const minutes = isOpen ? findUnusedMinutes(last, findAllowance(adjustmentsOf(learner))?.extraMinutes) : 0
    return [
      ...(await listDamagedAttempts(context.home, learner)).map(({ error }) => explainError(context, error, learner)),
      ...(last && minutes > 0
        ? [texts.exam.tooLate({ minutes, exam: last.exam, learner: quoteShellWord(learner.student) })]
        : [])
    ].map((text) => `${learner.student}: ${text}`)
  }
  const open = listExams(course).find((exam) => isOpenAt(exam, Date.now()))?.id
  const begun = await Promise.all(learners.map((learner) => listBegunExams(context.home, learner)))
  const needsClock = held ?? (begun.some((exams) => open !== undefined && !exams.includes(open)) ? open : undefined)
  const clock = await findExamProcess(context.home)
  const lacksClock = needsClock !== undefined && clock === undefined
  const isBusy = held !== undefined || (await findHolder(getGradingLock(context.home))) !== undefined
  const attempts = isBusy ? [] : await Promise.all(learners.map((learner) => listClassAttempts(context.home, learner)))
  const ungraded = new Set(attempts.flat().flatMap((attempt) => (isAwaitingGrade(attempt) ? attempt.exam : [])))
  return [
    ...(held !== undefined && clock?.hangs ? [texts.exam.hangs({ exam: held, pid: clock.pid })] : []),
    ...(lacksClock ? [held === undefined ? texts.exam.notHeld(needsClock) : texts.exam.interrupted(held)] : []),
    ...[...ungraded].map(texts.exam.onlyOnServer),
    ...listCopyWarnings(context, work.open.register),
    ...problems.map((problem) => explainError(context, problem)),
    ...(await fetchDisks(work, learners)).filter(isFillingUp).map(texts.room.diskFills),
    ...(await Promise.all(learners.map(warningsFor))).flat()
  ]
}
