import type { Matcher } from '../../course/schema/matcher.ts'
import type { FactValue } from '../../probes/probe.ts'

/** A near miss is a value that the learner has probably mistyped. */
export interface NearMiss {
  readonly kind: 'case' | 'stray-character'
  readonly found: string
  readonly wanted: string
}

const listTexts = (value: unknown): readonly string[] => [value].flat().filter((item) => typeof item === 'string')

/** Lists the texts that a matcher accepts. */
const listWanted = (matcher: Matcher): readonly string[] => {
  if (typeof matcher === 'object' && 'oneOf' in matcher) return listTexts(matcher.oneOf)
  return listTexts(
    typeof matcher === 'object' && !Array.isArray(matcher) && 'includes' in matcher ? matcher.includes : matcher
  )
}

const reduceToLetters = (text: string): string => text.toLowerCase().replace(/[^\p{L}\p{N}]/gu, '')

/** Finds a value that differs from a wanted value only in case, or in quotes, spaces, hyphens and the like. */
export const findNearMiss = (matcher: Matcher, value: FactValue): NearMiss | undefined => {
  const [all, seen] = [listWanted(matcher), listTexts(value)]
  for (const wanted of all.filter((one) => !seen.includes(one) && /\p{L}/u.test(one))) {
    const found = seen.find((one) => !all.includes(one) && reduceToLetters(one) === reduceToLetters(wanted))
    if (found === undefined) continue
    return { kind: found.toLowerCase() === wanted.toLowerCase() ? 'case' : 'stray-character', found, wanted }
  }
  return undefined
}
