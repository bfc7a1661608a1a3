import type { Matcher } from '../../course/schema/matcher.ts'
import { fillPlaceholders, type Values } from '../../course/variables.ts'
import { withOwnCommands } from '../../i18n/invocation.ts'
import type { Locale, Messages } from '../../i18n/messages.ts'
import type { FactScalar, FactValue } from '../../probes/probe.ts'
import { describeFact, type FactType, getProbe } from '../../probes/registry.ts'
import type { FactState } from './evaluate.ts'
import { toOneLine } from './text.ts'

/** A formatter words facts, values and matchers in one language, and makes values safe for a terminal. */
export interface FactFormatter {
  readonly name: (fact: string) => string
  /** Words a yes-or-no fact as a sentence. */
  readonly statement: (fact: string, isTrue: boolean) => string
  readonly value: (fact: string, value: FactValue) => string
  readonly state: (fact: string, state: FactState) => string
  readonly matcher: (fact: string, matcher: Matcher) => string
}

const maxValueLength = 160

export const createFactFormatter = ({ check }: Messages, locale: Locale, values?: Values): FactFormatter => {
  const scalar = (fact: string, value: FactScalar): string => {
    if (typeof value === 'boolean') return value ? check.yes : check.no
    const text = withOwnCommands(toOneLine(String(value), maxValueLength))
    const described = describeFact(fact)
    const words =
      described !== undefined && isWord(described.type) ? getProbe(described.probe).words[locale].values : {}
    return words !== undefined && Object.hasOwn(words, text) ? (words[text] ?? text) : text
  }
  const value = (fact: string, seen: FactValue): string => {
    if (seen === undefined || seen === '') return check.nothing
    if (typeof seen !== 'object') return scalar(fact, seen)
    return seen.length === 0
      ? check.emptyList
      : toOneLine(check.list(seen.map((item) => scalar(fact, item))), 2 * maxValueLength)
  }
  const state = (fact: string, seen: FactState): string => {
    if (seen.kind === 'value') return value(fact, seen.value)
    if (seen.kind === 'absent') return check.absent
    return seen.reason === 'too-large'
      ? check.tooLarge({ file: toOneLine(seen.file, maxValueLength), kilobytes: Math.floor(seen.bytes / 1000) })
      : check.unknown[seen.reason]
  }
  const matcher = (fact: string, wanted: Matcher): string => {
    const words = check.matchers
    if (typeof wanted !== 'object' || isList(wanted)) return value(fact, wanted)
    if ('gte' in wanted) return words.gte({ limit: wanted.gte })
    if ('lte' in wanted) return words.lte({ limit: wanted.lte })
    if ('oneOf' in wanted) return words.oneOf({ values: wanted.oneOf.map((literal) => scalar(fact, literal)) })
    if ('matches' in wanted) return words.matches({ pattern: wanted.matches })
    if ('includes' in wanted) return words.includes({ value: scalar(fact, wanted.includes) })
    if ('not' in wanted) {
      const { not } = wanted
      const isLack = typeof not === 'object' && !isList(not) && 'includes' in not
      return isLack ? words.lacks({ value: scalar(fact, not.includes) }) : words.not({ of: matcher(fact, not) })
    }
    return 'same' in wanted ? words.same : words.distinct
  }
  const name = (fact: string): string => {
    const written = describeFact(fact)?.name[locale] ?? toOneLine(fact)
    return values === undefined ? written : fillPlaceholders(written, values)
  }
  const statement = (fact: string, isTrue: boolean): string => {
    if (isTrue) return name(fact)
    const probe = describeFact(fact)?.probe
    const negation = probe && getProbe(probe).words[locale].negations?.[fact.slice(probe.length + 1)]
    if (negation === undefined) return check.fact({ fact: name(fact), value: check.no })
    return values === undefined ? negation : fillPlaceholders(negation, values)
  }
  return { name, statement, value, state, matcher }
}

/** Tells whether a fact is one of a few fixed words, or a list of such words. */
const isWord = (type: FactType): boolean => (type.kind === 'list' ? isWord(type.of) : type.kind === 'word')

const isList = (matcher: Matcher): matcher is readonly FactScalar[] => Array.isArray(matcher)
