// This module reads the maximum of an assignment from a platform's table, and converts scores to that maximum.

import { callError } from '../../base/errors.ts'
import { type DecimalSign, listReadings, type NumberReading } from '../table/numbers.ts'

export interface Score {
  readonly credit: number
  readonly possible: number
}

/** These facts about a table decide a maximum that can be read in two ways. */
export interface MaximumEvidence {
  /** The other numbers of the table show this sign. */
  readonly decimalSign: DecimalSign | undefined
  /** The platform allows no higher maximum. */
  readonly highest?: number
  /** The assignment has these grades already. */
  readonly grades: readonly string[]
}

/**
 * Reads a maximum in any notation, such as `1,000.00` or `100,00`.
 * @throws call error `table-maximum` or `table-maximum-ambiguous`, because the grades could be wrong
 */
export const readMaximum = (
  text: string,
  { decimalSign, highest = Infinity, grades }: MaximumEvidence,
  where: { readonly path: string; readonly place: string }
): NumberReading => {
  const about = { path: where.path, place: where.place.trim().slice(0, 80), found: text.slice(0, 40) }
  const [first, second] = listReadings(text)
    .filter(({ value }) => value > 0)
    .toSorted((one, other) => one.value - other.value)
  if (first === undefined) throw callError('table-maximum', about)
  if (second === undefined || second.value > highest) return first
  if (decimalSign === second.decimalSign) return second
  // A grade above the low reading contradicts the sign, for example because another program has written that grade.
  const isExceeded = grades.some((grade) => {
    const readings = listReadings(grade)
    return readings.length > 0 && readings.every(({ value }) => value > first.value)
  })
  if (decimalSign === first.decimalSign && !isExceeded) return first
  throw callError('table-maximum-ambiguous', { ...about, low: first.value, high: second.value })
}

/** Converts a score to a maximum, with the decimal sign of that maximum and at most two decimals. */
export const scaleScore = ({ credit, possible }: Score, { value, decimalSign }: NumberReading): string =>
  String(Math.round((credit * value * 100) / Math.max(possible, 1)) / 100).replace('.', decimalSign)
