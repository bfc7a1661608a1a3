// The rules by which reached points count less. Grades and the learner's screens share them.

import type { CourseLab } from '../course/course.ts'
import { dueOf } from '../course/grading/due.ts'
import { endOfExam, findOpenBookExam, findScheduledExam } from '../course/grading/exam.ts'
import type { Grading } from '../course/schema/course.ts'
import { type Attempt, attemptsOf } from '../lab/store/attempts.ts'
import type { Briefing } from '../lab/store/classroom.ts'
import type { JournalLine } from '../lab/store/journal-line.ts'

/** A reason why reached points count less, or not at all. */
export type Reduction =
  /** The reference solution did the task, by `solve` or `goto`. */
  | { readonly why: 'solved' }
  /** Reached after the time of the exam. */
  | { readonly why: 'overtime'; readonly minutes: number }
  | { readonly why: 'late'; readonly days: number; readonly percent: number }
  | { readonly why: 'hints'; readonly hints: number; readonly percent: number }

/** Exceptions from the rules of the course, for one student. */
export interface Allowance {
  /** Deadlines, by lab. */
  readonly due: ReadonlyMap<string, string>
  /** Added to the time of an exam. */
  readonly extraMinutes: number
  /** Labs whose checks count although the reference solution was applied. */
  readonly solvedCounts: ReadonlySet<string>
}

/** The exceptions that a desk has been told. */
export const allowanceIn = (briefing: Briefing | undefined): Allowance | undefined =>
  briefing && { ...briefing, due: new Map(Object.entries(briefing.due)), solvedCounts: new Set() }

export interface CreditRules {
  readonly grading: Grading | undefined
  readonly allowance?: Allowance | undefined
  readonly journal: readonly JournalLine[]
}

const dayLength = 86_400_000
const minuteLength = 60_000

/** How long after the end of an exam its controllers may be saved. A busy server saves many at once. */
const savingTime = 2 * minuteLength

/** Why the saved state of a class's exam may differ from the learner's work at the end of the time. */
export const findExamDoubt = ({
  stoppedAt = '',
  endsAt = '',
  isPartial
}: Pick<Attempt, 'stoppedAt' | 'endsAt' | 'isPartial'>): { readonly lateMinutes?: number } | undefined => {
  const lateness = Date.parse(stoppedAt) - Date.parse(endsAt)
  if (lateness > savingTime) return { lateMinutes: Math.ceil(lateness / minuteLength) }
  return isPartial ? {} : undefined
}

/** When and how points were reached. */
interface Reached {
  readonly at: string
  readonly hints: number
  /** What the hints cost together. By default, each hint costs the course's `hintCost`. */
  readonly hintPercent?: number
  readonly isSolved: boolean
}

/** The reductions of reached points. One that takes all points stands alone. */
export const reductionsOf = (
  { grading, journal, allowance }: CreditRules,
  lab: Pick<CourseLab, 'id'>,
  { at, hints, isSolved, hintPercent = hints * (grading?.hintCost ?? 0) }: Reached
): readonly Reduction[] => {
  if (isSolved && !allowance?.solvedCounts.has(lab.id)) return [{ why: 'solved' }]
  const [late, exam] = [grading?.late, findOpenBookExam(grading)]
  const reached = Date.parse(at)
  const scheduled = findScheduledExam(grading, lab.id)
  if (scheduled !== undefined) {
    const { begunAt = scheduled.opens, stoppedAt = at, endsAt } = attemptsOf(journal).get(lab.id) ?? {}
    // In a class, a late saving is not the learner's doing. `findExamDoubt` holds such a grade back.
    if (endsAt !== undefined) return []
    const end = endOfExam(scheduled, Date.parse(begunAt), allowance?.extraMinutes)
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
    const due = allowance?.due.get(lab.id) ?? dueOf(grading, lab.id)
    const days = Math.ceil((reached - Date.parse(due ?? late.due)) / dayLength)
    if (days > 0) reductions.push({ why: 'late', days, percent: Math.min(late.most, days * late.perDay) })
  }
  if (hintPercent > 0) reductions.push({ why: 'hints', hints, percent: Math.min(100, hintPercent) })
  return reductions
}

const shareLeft = (reduction: Reduction): number => ('percent' in reduction ? 1 - reduction.percent / 100 : 0)

/** Rounded to hundredths, so that sums equal the numbers that are shown. */
export const hundredths = (value: number): number => Math.round(value * 100 + 1e-9) / 100

export const creditOf = (points: number, reductions: readonly Reduction[]): number =>
  reductions.reduce((left, reduction) => hundredths(left * shareLeft(reduction)), points)
