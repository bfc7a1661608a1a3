import { type ProbeId, probesOf } from '../probe/registry.ts'
import { factsOfCheck } from './course.ts'
import type { FactCheck } from './schema/check.ts'

/** These keys change no points, and may read the script of today's version. */
const keysOfProgress = ['notBegun', 'underWay', 'failsAtOnce'] as const

/** The newest version of a check whose probes are all in some stored output; today's version if there is none. */
export const findVersion = (check: FactCheck, hasProbe: (probe: ProbeId) => boolean): FactCheck => {
  const isStored = (facts: readonly string[]): boolean => probesOf(facts).every(hasProbe)
  const lacking = keysOfProgress.filter((key) => !isStored(Object.keys(check[key] ?? {})))
  const common = { ...check, ...Object.fromEntries(lacking.map((key) => [key, undefined])) }
  const earlier = (check.earlier ?? []).map(({ needs = check.needs, ...rest }) => ({ ...common, ...rest, needs }))
  return [check, ...earlier.toReversed()].find((version) => isStored(factsOfCheck(version))) ?? check
}
