// This module applies the calendar of a course to a learner: which labs are closed, and the state of each exam.

import { isInExamDesk } from '../../base/desk.ts'
import type { Course } from '../../course/course.ts'
import { computeExamEnd, extendExam, findExam, listExams } from '../../course/grading/exam.ts'
import type { Exam } from '../../course/schema/course.ts'
import type { Messages } from '../../i18n/messages.ts'
import type { Attempt } from '../journal/attempts.ts'
import type { Briefing } from '../store/classroom.ts'

/** A closure is the reason why a part is not available as homework now. */
export type Closure =
  | { readonly why: 'not-yet'; readonly until: string }
  /** `other-exam` means that the learner is in an exam about other labs. */
  | { readonly why: 'exam' | 'other-exam'; readonly exam: string }

export const isOpenAt = ({ opens, closes }: Exam, now: number): boolean =>
  Date.parse(opens) <= now && now < Date.parse(closes)

/** Finds the closed parts, by id. The labs of an open exam are closed, because they would show hints and answers. */
export const findClosedParts = (course: Course, now: number): ReadonlyMap<string, Closure> => {
  const closed = new Map<string, Closure>()
  for (const { id, kind, opens } of course.parts)
    if (kind !== 'exam' && opens && now < Date.parse(opens)) closed.set(id, { why: 'not-yet', until: opens })
  for (const exam of listExams(course))
    if (!exam.taught || isOpenAt(exam, now))
      for (const lab of exam.labs) closed.set(lab, { why: 'exam', exam: exam.id })
  return closed
}

/** Gives a course whose exams close no taught lab. The homework of such a lab has to survive the loss of a server. */
export const withTaughtLabsOpen = (course: Course): Course => {
  const { grading } = course.file
  const exams = listExams(course).filter(({ taught }) => !taught)
  return grading === undefined ? course : { ...course, file: { ...course.file, grading: { ...grading, exams } } }
}

/**
 * - `planned`: The exam has not opened, or the instructor of a class does not hold the exam yet.
 * - `over`: The time has ended or the learner has stopped, and the homework is not restored yet.
 */
export type ExamState = { readonly exam: Exam } & (
  | { readonly kind: 'planned' | 'over' | 'done' | 'missed' }
  | { readonly kind: 'open' | 'running'; readonly minutesLeft: number }
)

export interface Calendar {
  readonly course: Pick<Course, 'file'>
  readonly attempts: ReadonlyMap<string, Attempt>
  /** Only a desk has a briefing. */
  readonly briefing: Briefing | undefined
}

export const findExamState = ({ attempts, briefing }: Calendar, planned: Exam, now: number): ExamState => {
  const exam = extendExam(planned, briefing && new Map(Object.entries(briefing.due)))
  const attempt = attempts.get(exam.id)
  const hasClock = briefing === undefined || briefing.exam === exam.id
  const reopened = briefing?.reopened?.exam === exam.id ? briefing.reopened : undefined
  const end =
    attempt && reopened?.sitting === attempt.sitting
      ? Date.parse(attempt.sittingBegunAt) + reopened.minutes * 60_000
      : computeExamEnd(
          exam,
          attempt === undefined ? now : Date.parse(attempt.begunAt),
          (briefing ?? attempt)?.extraMinutes
        )
  const minutesLeft = Math.ceil((end - now) / 60_000)
  if (attempt?.isEnded)
    return reopened && reopened.sitting > attempt.sitting && now < Date.parse(reopened.until)
      ? { exam, kind: 'open', minutesLeft: Math.ceil(reopened.minutes) }
      : { exam, kind: 'done' }
  if (attempt !== undefined) {
    const isOver = attempt.stoppedAt !== undefined || !hasClock || minutesLeft <= 0
    return isOver ? { exam, kind: 'over' } : { exam, kind: 'running', minutesLeft: Math.max(0, minutesLeft) }
  }
  if (isOpenAt(exam, now) && hasClock) return { exam, kind: 'open', minutesLeft }
  return { exam, kind: now < Date.parse(exam.closes) ? 'planned' : 'missed' }
}

/** Finds the exam that the learner is in, or else an exam that can be begun, or else the next exam. */
export const findPresentExam = (calendar: Calendar, now: number): ExamState | undefined => {
  const running = findExam(calendar.course, [...calendar.attempts.values()].findLast(({ isEnded }) => !isEnded)?.exam)
  const states = (running ? [running] : listExams(calendar.course))
    .map((exam) => findExamState(calendar, exam, now))
    .filter(({ kind }) => kind !== 'done' && kind !== 'missed')
    .toSorted((one, other) => Date.parse(one.exam.opens) - Date.parse(other.exam.opens))
  return states.find(({ kind }) => kind === 'open') ?? states[0]
}

/** A learner gets a warning when these numbers of minutes are left in an exam. */
const noticeTimes = [0, 1, 5] as const

const findLastNoticeTime = (minutesLeft: number): number | undefined => noticeTimes.find((time) => minutesLeft <= time)

/** Returns the warning that is due in an exam, or the notice of its end. Callers show each key only once. */
export const findExamNotice = (
  state: ExamState | undefined,
  { exam: words }: Messages
): { readonly key: string; readonly text: string } | undefined => {
  if (state?.kind === 'over') return { key: 'over', text: isInExamDesk() ? words.ended : words.isOver }
  if (state?.kind !== 'running' || findLastNoticeTime(state.minutesLeft) === undefined) return undefined
  return { key: String(findLastNoticeTime(state.minutesLeft)), text: words.warning(state.minutesLeft) }
}
