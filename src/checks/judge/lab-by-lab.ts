// This module asks the controllers lab by lab, so that a learner sees the first labs while the others are still read.

import { type CourseLab, listCheckFacts, listFactChecks } from '../../course/course.ts'
import type { FactCheck } from '../../course/schema/check.ts'
import { listProbes } from '../../probes/registry.ts'
import type { ClusterFacts, ProbeRun, WantedFacts } from './evaluate.ts'
import { mergeFacts } from './retry.ts'

/** Keeps the facts that come from the probes of these checks, so that a probe is always asked for the same facts. */
export const filterByProbes = (facts: readonly string[], checks: readonly FactCheck[]): readonly string[] => {
  const probes = listProbes(checks.flatMap(listCheckFacts))
  return facts.filter((fact) => listProbes([fact]).some((probe) => probes.includes(probe)))
}

/** Asks each probe once, and returns the same facts as one probe run for all labs. */
export const collectLabByLab = async (
  labs: readonly CourseLab[],
  wanted: WantedFacts,
  collect: (wanted: WantedFacts) => Promise<ProbeRun>,
  onLab: (lab: CourseLab, facts: ClusterFacts) => void
): Promise<ProbeRun> => {
  const runs: ProbeRun[] = []
  let left = wanted.facts
  let seen: ClusterFacts = { controller1: {}, controller2: {}, controller3: {} }
  for (const lab of labs) {
    const facts = filterByProbes(left, listFactChecks(lab))
    left = left.filter((fact) => !facts.includes(fact))
    if (facts.length > 0) {
      // The first run also explains with the probes that no check asks.
      const ofOtherRuns = listProbes(left)
      const toExplain =
        runs.length === 0 ? wanted.toExplain.filter((id) => !ofOtherRuns.includes(id)) : listProbes(facts)
      const run = await collect({ ...wanted, facts, toExplain })
      runs.push(run)
      seen = mergeFacts(seen, run.facts)
    }
    onLab(lab, seen)
  }
  const explained = async (): Promise<ClusterFacts> => {
    let all = seen
    for (const run of runs) all = mergeFacts(all, await run.explained())
    return all
  }
  return { ...runs[0], facts: seen, explained }
}
