import { type ProbeId, probesOf } from '../probe/registry.ts'
import { factsOfCheck } from './course.ts'
import type { FactCheck } from './schema/check.ts'

/** The newest version of a check whose probes are all in some stored output; today's version if there is none. */
export const findVersion = (check: FactCheck, hasProbe: (probe: ProbeId) => boolean): FactCheck => {
  const earlier = (check.earlier ?? []).map(({ needs = check.needs, ...rest }) => ({ ...check, ...rest, needs }))
  return [check, ...earlier.toReversed()].find((version) => probesOf(factsOfCheck(version)).every(hasProbe)) ?? check
}
