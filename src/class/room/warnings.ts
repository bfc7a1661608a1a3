// The room shows these warnings above its learners until their cause is gone.

import type { QuorateError } from '../../base/errors.ts'
import type { Course } from '../../course/course.ts'
import { listExams } from '../../course/grading/exam.ts'
import { findAllowance } from '../../grading/gradebook/adjustments.ts'
import type { Home } from '../../progress/store/home.ts'
import { findHolder } from '../../progress/store/lock.ts'
import { isOpenAt } from '../../progress/study/schedule.ts'
import { isCopyTooOld } from '../backup/fetch.ts'
import { getFetchLog } from '../backup/scheduler.ts'
import { fetchDisks } from '../disks.ts'
import { isAwaitingGrade, listBegunExams, listClassAttempts, listDamagedAttempts } from '../exam/attempt.ts'
import { findOffer, findUnusedMinutes } from '../exam/clock.ts'
import { findExamProcess } from '../exam/heartbeat.ts'
import { getGradingLock } from '../locks.ts'
import type { ClassRules } from '../rules.ts'
import { isFillingUp } from '../servers/disk.ts'
import type { ClassMember, OpenClass } from '../store.ts'
import type { ClassWork } from '../work.ts'

export type ClassWarning =
  | { readonly kind: 'no-scheduler' }
  | { readonly kind: 'old-copies'; readonly names: readonly string[]; readonly log: string | undefined }
  | { readonly kind: 'exam-hangs'; readonly exam: string; readonly pid: number }
  | { readonly kind: 'exam-not-held' | 'exam-interrupted' | 'exam-only-on-server'; readonly exam: string }
  | { readonly kind: 'wrong-adjustment'; readonly error: QuorateError }
  | { readonly kind: 'disk-fills'; readonly disk: Awaited<ReturnType<typeof fetchDisks>>[number] }
  | { readonly kind: 'damaged-attempt'; readonly learner: ClassMember; readonly error: QuorateError }
  | { readonly kind: 'unused-minutes'; readonly learner: ClassMember; readonly exam: string; readonly minutes: number }

/** Says which copies of the progress are too old, and whether the scheduler is missing. */
export const listCopyWarnings = ({ home, register }: OpenClass): readonly ClassWarning[] => {
  const names = register.learners.flatMap((learner) => (isCopyTooOld(learner, Date.now()) ? learner.student : []))
  const warnings: ClassWarning[] = []
  if (register.schedule === undefined) warnings.push({ kind: 'no-scheduler' })
  if (names.length > 0) warnings.push({ kind: 'old-copies', names, log: register.schedule && getFetchLog(home) })
  return warnings
}

const listLearnerWarnings = async (
  home: Home,
  learner: ClassMember,
  { adjustmentsOf }: ClassRules
): Promise<readonly ClassWarning[]> => {
  const [last] = await listClassAttempts(home, learner)
  const isOpen = last !== undefined && last.gradedAt === undefined && findOffer(last) === undefined
  const minutes = isOpen ? findUnusedMinutes(last, findAllowance(adjustmentsOf(learner))?.extraMinutes) : 0
  const damaged = await listDamagedAttempts(home, learner)
  const warnings = damaged.map(({ error }): ClassWarning => ({ kind: 'damaged-attempt', learner, error }))
  if (last && minutes > 0) warnings.push({ kind: 'unused-minutes', learner, exam: last.exam, minutes })
  return warnings
}

const listExamWarnings = async ({ home, register }: OpenClass, course: Course): Promise<readonly ClassWarning[]> => {
  const { learners, exam: held } = register
  const open = listExams(course).find((exam) => isOpenAt(exam, Date.now()))?.id
  const begun = await Promise.all(learners.map((learner) => listBegunExams(home, learner)))
  const needsClock = held ?? (begun.some((exams) => open !== undefined && !exams.includes(open)) ? open : undefined)
  const clock = await findExamProcess(home)
  const isBusy = held !== undefined || (await findHolder(getGradingLock(home))) !== undefined
  const attempts = isBusy ? [] : await Promise.all(learners.map((learner) => listClassAttempts(home, learner)))
  const ungraded = new Set(attempts.flat().flatMap((attempt) => (isAwaitingGrade(attempt) ? attempt.exam : [])))
  const warnings: ClassWarning[] = []
  if (held !== undefined && clock?.hangs) warnings.push({ kind: 'exam-hangs', exam: held, pid: clock.pid })
  if (needsClock !== undefined && clock === undefined)
    warnings.push({ kind: held === undefined ? 'exam-not-held' : 'exam-interrupted', exam: needsClock })
  for (const exam of ungraded) warnings.push({ kind: 'exam-only-on-server', exam })
  return warnings
}

export const listWarnings = async (work: ClassWork, rules: ClassRules): Promise<readonly ClassWarning[]> => {
  const { open } = work
  const { learners } = open.register
  return [
    ...(await listExamWarnings(open, rules.course)),
    ...listCopyWarnings(open),
    ...rules.problems.map((error): ClassWarning => ({ kind: 'wrong-adjustment', error })),
    ...(await fetchDisks(work, learners))
      .filter(isFillingUp)
      .map((disk): ClassWarning => ({ kind: 'disk-fills', disk })),
    ...(await Promise.all(learners.map((learner) => listLearnerWarnings(open.home, learner, rules)))).flat()
  ]
}
