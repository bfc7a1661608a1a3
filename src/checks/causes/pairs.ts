// This module finds the line that another line has replaced. The two lines are shown together or not at all.

import { distance } from 'fastest-levenshtein'

/** Each line is compared with every other line, so both their number and their length are limited. */
const [maxLines, maxLength] = [60, 300]

/** Returns the share of the shorter line that has to change. Words that were only added or removed count little. */
const unlikeness = (first: string, second: string): number => {
  const [a, b] = [first.slice(0, maxLength), second.slice(0, maxLength)]
  return (distance(a, b) - 0.9 * Math.abs(a.length - b.length)) / Math.min(a.length, b.length)
}

/** Maps each line of `here` to the most similar line of `there`, if the two are alike. No line is used twice. */
export const pairLines = (here: readonly string[], there: readonly string[]): ReadonlyMap<string, string> => {
  const pairs = new Map<string, string>()
  const ranked = here
    .slice(0, maxLines)
    .flatMap((own) => there.slice(0, maxLines).map((other) => ({ own, other, cost: unlikeness(own, other) })))
    .filter(
      ({ own, other, cost }) =>
        cost < 0.5 || (here.length + there.length === 2 && own.split(' ')[0] === other.split(' ')[0])
    )
    .toSorted((first, second) => first.cost - second.cost)
  const used = new Set<string>()
  for (const { own, other } of ranked) {
    if (pairs.has(own) || used.has(other)) continue
    pairs.set(own, other)
    used.add(other)
  }
  return pairs
}
