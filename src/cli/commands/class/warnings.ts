import type { ClassAdjustments } from '../../../class/adjustments.ts'
import { fetchDisks } from '../../../class/disks.ts'
import { listBegunExams, listClassAttempts, listDamagedAttempts } from '../../../class/exam/attempt.ts'
import { findOffer, findUnusedMinutes } from '../../../class/exam/clock.ts'
import { isFillingUp } from '../../../class/servers/disk.ts'
import { type ClassMember, getExamLock } from '../../../class/store.ts'
import type { ClassWork } from '../../../class/work.ts'
import type { Course } from '../../../course/course.ts'
import { listExams } from '../../../course/grading/exam.ts'
import { findAllowance } from '../../../grade/gradebook/adjustments.ts'
import { findHolder } from '../../../lab/store/lock.ts'
import { isOpenAt } from '../../../lab/study/schedule.ts'
import type { CliContext } from '../../context.ts'
import { explainError, quoteShellWord } from './common.ts'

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
  const lacksClock = needsClock !== undefined && (await findHolder(getExamLock(context.home))) === undefined
  return [
    ...(lacksClock ? [held === undefined ? texts.exam.notHeld(needsClock) : texts.exam.interrupted(held)] : []),
    ...problems.map((problem) => explainError(context, problem)),
    ...(await fetchDisks(work, learners)).filter(isFillingUp).map(texts.room.diskFills),
    ...(await Promise.all(learners.map(warningsFor))).flat()
  ]
}
