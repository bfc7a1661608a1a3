import { listProbes, type ProbeId } from '../probes/registry.ts'
import { listCheckFacts } from './course.ts'
import type { ExperimentCheck, FactCheck } from './schema/check.ts'

/** These keys change no points, and may read the script of today's version. */
const keysOfProgress = ['notBegun', 'underWay', 'failsAtOnce'] as const

/**
 * Finds the newest version of a check that existed when some output was stored, and whose probes are all in that
 * output. If no version fits, the result is today's version.
 * @param isBefore tells whether the output was stored before a version of Quorate
 */
export const findCheckVersion = (
  check: FactCheck,
  hasProbe: (probe: ProbeId) => boolean,
  isBefore: (version: string) => boolean = () => false
): FactCheck => {
  const isStored = (facts: readonly string[]): boolean => listProbes(facts).every(hasProbe)
  const lacking = keysOfProgress.filter((key) => !isStored(Object.keys(check[key] ?? {})))
  const common = { ...check, ...Object.fromEntries(lacking.map((key) => [key, undefined])) }
  const { earlier = [] } = check
  const all = [...earlier.map(({ needs = check.needs, run, expect }) => ({ ...common, needs, run, expect })), check]
  const newest = earlier.findIndex(({ before }) => before !== undefined && isBefore(before))
  const existing = newest === -1 ? all : all.slice(0, newest + 1)
  return existing.findLast((version) => isStored(listCheckFacts(version))) ?? check
}

/** Leaves out the steps that an earlier version lacked. The name of a sequence or a fault stands for all its steps. */
export const dropSteps = (check: ExperimentCheck, without: readonly (string | number)[]): ExperimentCheck => ({
  ...check,
  experiment: check.experiment.filter(
    ({ name }, at) =>
      !without.some(
        (lacked) => lacked === at + 1 || (typeof lacked === 'string' && `${name}/`.startsWith(`${lacked}/`))
      )
  )
})
