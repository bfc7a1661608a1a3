// Where a learner stands in the calendar of a course: labs that are closed, and exams.

import { isInExamDesk } from '../../common/desk.ts'
import type { Course } from '../../course/course.ts'
import { endOfExam, examsOf, findExam } from '../../course/grading/exam.ts'
import type { ScheduledExam } from '../../course/schema/course.ts'
import type { Messages } from '../../i18n/messages.ts'
import type { Attempt } from '../store/attempts.ts'
import type { Briefing } from '../store/classroom.ts'

/** Why a lab cannot be worked on as homework now. */
export type Closure =
  | { readonly why: 'not-yet'; readonly until: string }
  /** `other-exam`: the learner is in an exam about other labs. */
  | { readonly why: 'exam' | 'other-exam'; readonly exam: string }

export const isOpenAt = ({ opens, closes }: ScheduledExam, now: number): boolean =>
  Date.parse(opens) <= now && now < Date.parse(closes)

/** By the id of the lab. While an exam is open, its labs would show hints and right answers. */
export const closedLabs = (course: Course, now: number): ReadonlyMap<string, Closure> => {
  const closed = new Map<string, Closure>()
  for (const [lab, until] of Object.entries(course.file.grading?.opens ?? {}))
    if (now < Date.parse(until)) closed.set(lab, { why: 'not-yet', until })
  for (const exam of examsOf(course))
    if (!exam.taught || isOpenAt(exam, now))
      for (const lab of exam.labs) closed.set(lab, { why: 'exam', exam: exam.id })
  return closed
}

/**
 * - `planned`: it has not opened, or in a class the instructor does not hold it yet
 * - `over`: the time has ended or the learner has stopped, and the homework is not back yet
 */
export type ExamState = { readonly exam: ScheduledExam } & (
  | { readonly kind: 'planned' | 'over' | 'done' | 'missed' }
  | { readonly kind: 'open' | 'running'; readonly minutesLeft: number }
)

export interface Calendar {
  readonly course: Pick<Course, 'file'>
  readonly attempts: ReadonlyMap<string, Attempt>
  /** Only in a desk. */
  readonly briefing: Briefing | undefined
}

export const stateOfExam = ({ attempts, briefing }: Calendar, exam: ScheduledExam, now: number): ExamState => {
  const attempt = attempts.get(exam.id)
  const hasClock = briefing === undefined || briefing.exam === exam.id
  const reopened = briefing?.reopened?.exam === exam.id ? briefing.reopened : undefined
  const end =
    attempt && reopened?.sitting === attempt.sitting
      ? Date.parse(attempt.sittingBegunAt) + reopened.minutes * 60_000
      : endOfExam(exam, attempt === undefined ? now : Date.parse(attempt.begunAt), (briefing ?? attempt)?.extraMinutes)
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

/** The exam that the learner is in, else one that can be begun, else the next one. */
export const presentExam = (calendar: Calendar, now: number): ExamState | undefined => {
  const running = findExam(calendar.course, [...calendar.attempts.values()].findLast(({ isEnded }) => !isEnded)?.exam)
  const states = (running ? [running] : examsOf(calendar.course))
    .map((exam) => stateOfExam(calendar, exam, now))
    .filter(({ kind }) => kind !== 'done' && kind !== 'missed')
    .toSorted((one, other) => Date.parse(one.exam.opens) - Date.parse(other.exam.opens))
  return states.find(({ kind }) => kind === 'open') ?? states[0]
}

/** A learner is told when so many minutes of an exam are left. */
const noticeTimes = [0, 1, 5] as const

/** The last of these times that has been reached. */
const noticeTimeOf = (minutesLeft: number): number | undefined => noticeTimes.find((time) => minutesLeft <= time)

/** The present warning of an exam, or its end. It is shown once for each key. */
export const examNotice = (
  state: ExamState | undefined,
  { exam: words }: Messages
): { readonly key: string; readonly text: string } | undefined => {
  if (state?.kind === 'over') return { key: 'over', text: isInExamDesk() ? words.ended : words.isOver }
  if (state?.kind !== 'running' || noticeTimeOf(state.minutesLeft) === undefined) return undefined
  return { key: String(noticeTimeOf(state.minutesLeft)), text: words.warning(state.minutesLeft) }
}
