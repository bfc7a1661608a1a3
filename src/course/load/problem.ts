import { stripControl } from '../../base/text/control.ts'
import type { Problem } from '../../i18n/subjects/course-problem.ts'

/** These problems are only warnings, because a draft works in spite of them. */
export const isWarning = ({ code }: Problem): boolean =>
  [
    'few-hints',
    'no-route',
    'unproved-check',
    'unnamed-script',
    'lab-unread',
    'misspelt',
    'gap-given-away',
    'time-out-ignored',
    'exam-short',
    'due-before-opening',
    'due-before-need',
    'no-time-zone'
  ].includes(code)

/** Removes control characters, which names and values from a foreign file may contain. */
const sanitized = (problem: Problem): Problem => {
  const safe: Problem = JSON.parse(JSON.stringify(problem), (_key, value) =>
    typeof value === 'string' ? stripControl(value) : value
  )
  return safe
}

/** Removes duplicates and control characters, and sorts the problems by file and line. */
export const prepareProblemsForDisplay = (problems: readonly Problem[]): readonly Problem[] =>
  // A plain text stands for both languages, so each of its problems is found twice.
  [...new Map(problems.map((problem) => [JSON.stringify(problem), problem])).values()]
    .map(sanitized)
    .sort(
      (a, b) =>
        (a.place.file < b.place.file ? -1 : a.place.file > b.place.file ? 1 : 0) ||
        (a.place.line ?? 0) - (b.place.line ?? 0) ||
        (a.place.column ?? 0) - (b.place.column ?? 0)
    )
