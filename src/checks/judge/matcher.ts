import type { Matcher } from '../../course/schema/matcher.ts'
import type { FactScalar, FactValue } from '../../probes/probe.ts'

/** A matcher can compare the controllers with each other in these ways. */
export type Comparison = 'same' | 'distinct'

export const findComparison = (matcher: Matcher): Comparison | undefined => {
  if (typeof matcher !== 'object' || isList(matcher)) return undefined
  if ('not' in matcher) return findComparison(matcher.not)
  if ('same' in matcher) return 'same'
  return 'distinct' in matcher ? 'distinct' : undefined
}

/**
 * Tells whether a value meets a matcher. A fact without a value meets no matcher, not even `not`.
 * @param others the values on the other controllers, for matchers that compare
 */
export const meetsMatcher = (matcher: Matcher, value: FactValue, others: readonly FactValue[]): boolean => {
  if (value === undefined) return false
  if (typeof matcher !== 'object' || isList(matcher)) return equal(matcher, value)
  if ('gte' in matcher) return typeof value === 'number' && value >= matcher.gte
  if ('lte' in matcher) return typeof value === 'number' && value <= matcher.lte
  if ('oneOf' in matcher) return matcher.oneOf.some((literal) => equal(literal, value))
  if ('matches' in matcher) return typeof value === 'string' && patternOf(matcher.matches)?.test(value) === true
  if ('includes' in matcher) return includes(value, matcher.includes)
  if ('not' in matcher) return !meetsMatcher(matcher.not, value, others)
  if ('same' in matcher) return isMajority(value, others)
  return others.every((other) => !equal(other, value))
}

const isList = (value: unknown): value is readonly FactScalar[] => Array.isArray(value)

const equal = (one: FactValue, other: FactValue): boolean => {
  if (!isList(one) || !isList(other)) return one === other
  return one.length === other.length && one.every((item, index) => item === other[index])
}

const includes = (value: FactScalar | readonly FactScalar[], literal: FactScalar): boolean => {
  if (isList(value)) return value.includes(literal)
  return typeof value === 'string' && typeof literal === 'string' && value.includes(literal)
}

/** Tells whether most controllers have this value, so that only the differing controller of three fails. */
const isMajority = (value: FactValue, others: readonly FactValue[]): boolean =>
  2 * (1 + others.filter((other) => equal(other, value)).length) > 1 + others.length

/** Compiles a regular expression of a course. Returns undefined for wrong syntax, which `lint` reports. */
const patternOf = (pattern: string): RegExp | undefined => {
  try {
    return new RegExp(pattern, 'u')
  } catch {
    return undefined
  }
}
