// Version 0.10.0 and earlier recorded each repeated result. This module drops such lines, which slow commands down.

import type { JournalLine } from './journal-line.ts'

type Result = Extract<JournalLine, { event: 'checked' }>

/** Lines with the same text share the object of their checks. */
const isSameResult = (first: Result | undefined, second: Result): boolean =>
  first?.checks === second.checks && first.isImported === second.isImported

/** Keeps only the first and the last of a lab's equal results in a row. Points can depend on these two times. */
export const dropInnerRepeats = (lines: readonly JournalLine[]): readonly JournalLine[] => {
  const inner = new Set<JournalLine>()
  const lastTwo = new Map<string, readonly [before: Result | undefined, last: Result]>()
  for (const line of lines) {
    if (line.event !== 'checked') {
      lastTwo.clear()
      continue
    }
    const [before, last] = lastTwo.get(line.lab) ?? []
    if (last !== undefined && isSameResult(before, line) && isSameResult(last, line)) inner.add(last)
    lastTwo.set(line.lab, [last, line])
  }
  return lines.filter((line) => !inner.has(line))
}
