// These rules reduce the points that a learner has reached. Grades and the learner's screens share the rules.

import type { CourseLab } from '../course/course.ts'
import { findDeadline } from '../course/grading/due.ts'
import { computeExamEnd, findOpenBookExam, findScheduledExam } from '../course/grading/exam.ts'
import type { Grading } from '../course/schema/course.ts'
import { type Attempt, findAttempts } from '../lab/store/attempts.ts'
import type { Briefing } from '../lab/store/classroom.ts'
import type { JournalLine } from '../lab/store/journal-line.ts'

/** A reduction is a reason why reached points count less, or not at all. */
export type Reduction =
  /** The reference solution did the task, by `solve` or `goto`. */
  | { readonly why: 'solved' }
  /** Quorate named the cause in this run of a repair. */
  | { readonly why: 'cause' }
  /** The points were reached after the end of the exam. */
  | { readonly why: 'overtime'; readonly minutes: number }
  | { readonly why: 'late'; readonly days: number; readonly percent: number }
  | { readonly why: 'hints'; readonly hints: number; readonly percent: number }

/** An allowance has one student's exceptions from the rules of the course. */
export interface Allowance {
  /** This map has the student's own deadline for each lab. */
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
  readonly grading: Grading | undefined
  readonly allowance?: Allowance | undefined
  readonly journal: readonly JournalLine[]
}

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

/** Lists the reductions of reached points. A reduction that takes all points is returned alone. */
export const listReductions = (
  { grading, journal, allowance }: CreditRules,
  lab: Pick<CourseLab, 'id'>,
  { at, hints, isSolved, isCauseNamed }: Reached
): readonly Reduction[] => {
  if (isSolved && !allowance?.solvedCounts.has(lab.id)) return [{ why: 'solved' }]
  if (isCauseNamed) return [{ why: 'cause' }]
  const [late, exam] = [grading?.late, findOpenBookExam(grading)]
  const reached = Date.parse(at)
  const scheduled = findScheduledExam(grading, lab.id)
  if (scheduled !== undefined) {
    const { begunAt = scheduled.opens, stoppedAt = at, endsAt } = findAttempts(journal).get(lab.id) ?? {}
    // In a class, a late save is not the learner's fault. `findExamDoubt` holds such a grade back.
    if (endsAt !== undefined) return []
    const end = computeExamEnd(scheduled, Date.parse(begunAt), allowance?.extraMinutes)
    // Controllers that were saved in time hold only work that was done in time, also if no check has seen it.
    const isInTime = reached <= end || Date.parse(stoppedAt) <= end + savingTime
    return isInTime
      ? []
      : [{ why: 'overtime', minutes: Math.ceil((Math.min(reached, Date.parse(stoppedAt)) - end) / minuteLength) }]
  }
  if (exam !== undefined) {
    const begun = journal.find(
      (line) =>
        ('lab' in line && exam.labs.includes(line.lab)) || ('drill' in line && exam.drills?.includes(line.drill))
    )
    const over =
      begun === undefined
        ? 0
        : reached - Date.parse(begun.at) - (exam.minutes + (allowance?.extraMinutes ?? 0)) * minuteLength
    if (over > 0) return [{ why: 'overtime', minutes: Math.ceil(over / minuteLength) }]
  }
  const reductions: Reduction[] = []
  if (late !== undefined) {
    const due = allowance?.due.get(lab.id) ?? findDeadline(grading, lab.id)
    const days = Math.ceil((reached - Date.parse(due ?? late.due)) / dayLength)
    if (days > 0) reductions.push({ why: 'late', days, percent: Math.min(late.most, days * late.perDay) })
  }
  const hintPercent = hints * (grading?.hintCost ?? 0)
  if (hintPercent > 0) reductions.push({ why: 'hints', hints, percent: Math.min(100, hintPercent) })
  return reductions
}

const shareLeft = (reduction: Reduction): number => ('percent' in reduction ? 1 - reduction.percent / 100 : 0)

/** Rounds points to hundredths, so that sums equal the numbers that are shown. */
export const roundToHundredths = (value: number): number => Math.round(value * 100 + 1e-9) / 100

export const applyReductions = (points: number, reductions: readonly Reduction[]): number =>
  reductions.reduce((left, reduction) => roundToHundredths(left * shareLeft(reduction)), points)
