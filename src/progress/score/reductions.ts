// These rules reduce the points that a learner has reached. Grades and the learner's screens share the rules.

import type { Course } from '../../course/course.ts'
import { findDeadline } from '../../course/grading/due.ts'
import { computeExamEnd, extendExam } from '../../course/grading/exam.ts'
import { roundToHundredths } from '../../course/grading/weights.ts'
import type { Exam } from '../../course/schema/course.ts'
import { type Attempt, findAttempts } from '../journal/attempts.ts'
import type { JournalLine } from '../journal/journal-line.ts'
import type { Briefing } from '../store/classroom.ts'

/** A reduction is a reason why reached points count less, or not at all. */
export type Reduction =
  /** The reference solution did the task, by `solve` or `goto`. */
  | { readonly why: 'solved' }
  /** Quorate named the cause in this run of a repair. */
  | { readonly why: 'cause' }
  /** Another check of this repair in an exam does not pass, and a repair counts only as a whole. */
  | { readonly why: 'unrepaired' }
  /** The points were reached after the end of the exam. */
  | { readonly why: 'overtime'; readonly minutes: number }
  | { readonly why: 'late'; readonly days: number; readonly percent: number }
  | { readonly why: 'hints'; readonly hints: number; readonly percent: number }

/** An allowance has one student's exceptions from the rules of the course. */
export interface Allowance {
  /** This map has the student's own deadline for each part. */
  readonly due: ReadonlyMap<string, string>
  /** These minutes are added to the time of an exam. */
  readonly extraMinutes: number
  /** The checks of these labs count although the reference solution was applied. */
  readonly solvedCounts: ReadonlySet<string>
}

/** Extracts the allowance from the briefing of a desk. */
export const extractAllowance = (briefing: Briefing | undefined): Allowance | undefined =>
  briefing && { ...briefing, due: new Map(Object.entries(briefing.due)), solvedCounts: new Set() }

export interface CreditRules {
  /** In an exam, the course is narrowed to that exam. */
  readonly course: Pick<Course, 'file' | 'labs' | 'parts' | 'exam'>
  readonly allowance?: Allowance | undefined
  readonly journal: readonly JournalLine[]
}

/** The screens count an exam without its clock, because the instructor may grant extra time. */
export const extractScreenRules = ({
  course: { file, labs, parts },
  journal,
  briefing
}: Pick<CreditRules, 'course' | 'journal'> & { readonly briefing: Briefing | undefined }): CreditRules => ({
  course: { file, labs, parts },
  journal,
  allowance: extractAllowance(briefing)
})

const dayLength = 86_400_000
const minuteLength = 60_000

/** The controllers may be saved this long after the end of an exam, because a busy server saves many at once. */
const savingTime = 2 * minuteLength

/** Finds a reason why the saved state of a class's exam may differ from the learner's work at the deadline. */
export const findExamDoubt = ({
  stoppedAt = '',
  endsAt = '',
  isPartial
}: Pick<Attempt, 'stoppedAt' | 'endsAt' | 'isPartial'>): { readonly lateMinutes?: number } | undefined => {
  const lateness = Date.parse(stoppedAt) - Date.parse(endsAt)
  if (lateness > savingTime) return { lateMinutes: Math.ceil(lateness / minuteLength) }
  return isPartial ? {} : undefined
}

/** These properties say when points were reached, and with which help. */
interface Reached {
  readonly at: string
  /** Each of these hints costs the course's `hintCost`. */
  readonly hints: number
  readonly isSolved: boolean
  readonly isCauseNamed?: boolean
}

const findOvertime = ({ journal, allowance }: CreditRules, exam: Exam, at: string): readonly Reduction[] => {
  const { begunAt = exam.opens, stoppedAt = at, endsAt } = findAttempts(journal).get(exam.id) ?? {}
  // In a class, a late save is not the learner's fault. `findExamDoubt` holds such a grade back.
  if (endsAt !== undefined) return []
  const end = computeExamEnd(extendExam(exam, allowance?.due), Date.parse(begunAt), allowance?.extraMinutes)
  const [reached, stopped] = [Date.parse(at), Date.parse(stoppedAt)]
  // Controllers that were saved in time hold only work that was done in time, also if no check has seen it.
  if (reached <= end || stopped <= end + savingTime) return []
  return [{ why: 'overtime', minutes: Math.ceil((Math.min(reached, stopped) - end) / minuteLength) }]
}

/**
 * Lists the reductions of the points that were reached in a part. A reduction that takes all points is returned alone.
 */
export const listReductions = (
  rules: CreditRules,
  { id }: { readonly id: string },
  { at, hints, isSolved, isCauseNamed }: Reached
): readonly Reduction[] => {
  const { course, allowance } = rules
  if (isSolved && !allowance?.solvedCounts.has(id)) return [{ why: 'solved' }]
  if (isCauseNamed) return [{ why: 'cause' }]
  if (course.exam) return findOvertime(rules, course.exam, at)
  const { late, hintCost = 0 } = course.file.grading ?? {}
  const reductions: Reduction[] = []
  const part = late && course.parts.find((other) => other.id === id)
  const days = part ? Math.ceil((Date.parse(at) - Date.parse(findDeadline(part, allowance?.due) ?? at)) / dayLength) : 0
  if (late && days > 0) reductions.push({ why: 'late', days, percent: Math.min(late.most, days * late.perDay) })
  if (hints * hintCost > 0) reductions.push({ why: 'hints', hints, percent: Math.min(100, hints * hintCost) })
  return reductions
}

const shareLeft = (reduction: Reduction): number => ('percent' in reduction ? 1 - reduction.percent / 100 : 0)

export const applyReductions = (points: number, reductions: readonly Reduction[]): number =>
  reductions.reduce((left, reduction) => roundToHundredths(left * shareLeft(reduction)), points)
