// This module applies the instructor's exceptions to the grade of a student.

import type { Adjustment, SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import { addSums, type Grade, type LabGrade } from '../../progress/score/grade.ts'
import type { Allowance } from '../../progress/score/reductions.ts'

/** Sums up a student's adjustments that change how points count. @returns undefined if there are none */
export const findAllowance = (own: readonly Adjustment[]): Allowance | undefined => {
  const due = new Map(own.flatMap((one) => (one.kind === 'due' ? [[one.lab, one.due] as const] : [])))
  const extraMinutes = own.reduce((sum, one) => sum + (one.kind === 'extraMinutes' ? one.minutes : 0), 0)
  const solvedCounts = new Set(own.flatMap((one) => (one.kind === 'countSolved' ? one.lab : [])))
  return due.size + extraMinutes + solvedCounts.size > 0 ? { due, extraMinutes, solvedCounts } : undefined
}

/** Finds the points that the instructor has set by hand. */
export const findGivenCredit = (own: readonly Adjustment[], lab: string): number | undefined =>
  own.filter((entry) => entry.kind === 'credit').findLast((entry) => entry.lab === lab)?.credit

export const isExcused = (own: readonly Adjustment[], lab: string): boolean =>
  own.some((entry) => entry.kind === 'excused' && entry.lab === lab)

/** Returns the grade of some labs, without the excused labs, and with the points that were set by hand. */
export const adjustGrade = <Lab extends LabGrade>(
  all: readonly Lab[],
  own: readonly Adjustment[]
): Omit<Grade, 'labs'> & { readonly labs: readonly Lab[] } => {
  const labs = all
    .filter(({ id }) => !isExcused(own, id))
    .map((lab) => ({ ...lab, credit: findGivenCredit(own, lab.id) ?? lab.credit }))
  return { ...addSums(labs), labs }
}

/** Turns the exceptions that concern some labs into remarks. */
export const remarkOnAdjustments = (
  own: readonly Adjustment[],
  labs: readonly { readonly id: string }[]
): readonly SubmissionFinding[] =>
  own
    .filter((entry) => !('lab' in entry) || labs.some(({ id }) => id === entry.lab))
    .map((adjustment) => ({ code: 'adjusted', adjustment }))
