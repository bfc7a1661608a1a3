// This module puts the result of a lab's own script into words, because an exit code tells a learner nothing.

import { distance } from 'fastest-levenshtein'
import type { Localization } from '../../course/localization.ts'
import type { FactCheck } from '../../course/schema/check.ts'
import type { Matcher } from '../../course/schema/matcher.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import type { FactValue } from '../../probes/probe.ts'
import type { FactJudgement } from './evaluate.ts'
import { findLastLine } from './experiment.ts'
import type { FactFormatter } from './fact-formatter.ts'
import { toOneLine } from './text.ts'

/** A wording has the words for what one check expects, and for what was found. */
export interface Wording extends Pick<FactFormatter, 'name' | 'matcher' | 'statement'> {
  readonly found: (judged: FactJudgement) => string
}

/** A script of at most this many characters is its own name. */
const maxName = 60

/** At most this many characters are shown of the line with which a script has failed. */
const maxReason = 240

export const createCheckWording = (format: FactFormatter, check: FactCheck, localization: Localization): Wording => {
  const words = localization.messages.check.script
  const { lines } = localization.messages.check
  const hasToSucceed = (fact: string): boolean => /^command\(.*\)\.exitCode$/s.test(fact) && check.expect[fact] === 0
  return {
    statement: format.statement,
    name: (fact) => {
      if (check.finds && fact.startsWith(`command(${check.run}).`)) return localization.text(check.finds)
      if (!hasToSucceed(fact)) return format.name(fact)
      const script = fillPlaceholders(fact.slice('command('.length, fact.lastIndexOf(')')), localization.values).trim()
      return script === toOneLine(script, maxName) ? script : words.unnamed
    },
    matcher: (fact, matcher) => {
      if (hasToSucceed(fact)) return words.succeeds
      const sought = findSoughtLine(fact, matcher)
      if (sought === undefined) return format.matcher(fact, matcher)
      return (typeof matcher === 'object' && 'not' in matcher ? lines.without : lines.one)(format.value(fact, sought))
    },
    found: ({ fact, matcher, state, evidence }) => {
      const sought = findSoughtLine(fact, matcher)
      if (sought !== undefined && state.kind === 'value' && state.value !== undefined) {
        const line = findNearestLine(sought, state.value)
        return line === undefined ? lines.none : lines.one(format.value(fact, line))
      }
      if (!hasToSucceed(fact) || state.kind !== 'value') return format.state(fact, state)
      if (state.value === 0) return words.succeeds
      const said = toOneLine(findLastLine(evidence?.output ?? '') ?? '', maxReason)
      return said === '' ? words.failsSilently(String(state.value)) : words.fails(said)
    }
  }
}

/** Finds the line that a check wants or forbids in a file. A script needs none, as it prints only what matters. */
const findSoughtLine = (fact: string, matcher: Matcher): string | undefined => {
  if (!/^content\(.*\)\.lines$/s.test(fact) || typeof matcher !== 'object' || Array.isArray(matcher)) return undefined
  if ('not' in matcher) return findSoughtLine(fact, matcher.not)
  return 'includes' in matcher ? String(matcher.includes) : undefined
}

/** Only this many characters of a line are compared. */
const maxLength = 400

/** Finds the line that is most like the sought line, unless more than half of each line differs. */
const findNearestLine = (sought: string, lines: FactValue): string | undefined =>
  [lines]
    .flat()
    .filter((line) => typeof line === 'string')
    .map((line) => ({ line, apart: distance(line.slice(0, maxLength), sought) / Math.max(line.length, sought.length) }))
    .filter(({ apart }) => apart <= 0.5)
    .toSorted((one, other) => one.apart - other.apart)[0]?.line
