import { distance } from 'fastest-levenshtein'
import type { Matcher } from '../course/schema/matcher.ts'
import type { FactValue } from '../probe/probe.ts'

/** Finds the line that a check wants or forbids in a file. A script needs none, as it prints only what matters. */
export const findSoughtLine = (fact: string, matcher: Matcher): string | undefined => {
  if (!/^content\(.*\)\.lines$/s.test(fact) || typeof matcher !== 'object' || Array.isArray(matcher)) return undefined
  if ('not' in matcher) return findSoughtLine(fact, matcher.not)
  return 'includes' in matcher ? String(matcher.includes) : undefined
}

/** Only this many characters of a line are compared. */
const maxLength = 400

/** Finds the line that is most like the sought line, unless more than half of each line differs. */
export const findNearestLine = (sought: string, lines: FactValue): string | undefined =>
  [lines]
    .flat()
    .filter((line) => typeof line === 'string')
    .map((line) => ({ line, apart: distance(line.slice(0, maxLength), sought) / Math.max(line.length, sought.length) }))
    .filter(({ apart }) => apart <= 0.5)
    .toSorted((one, other) => one.apart - other.apart)[0]?.line
