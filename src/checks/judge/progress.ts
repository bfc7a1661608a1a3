// This module finds signs that a system is still on its way to what a check expects.

import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Facts, ProgressSign, Transition } from '../../probes/probe.ts'
import { getProbe, listProbes, type ProbeId } from '../../probes/registry.ts'
import { type ClusterFacts, hasGivenUp, type Judgement, measureTimeSinceChange } from './evaluate.ts'

/** Progress is the reason why a check that does not pass may still pass by itself. */
export type Progress =
  | { readonly kind: ProgressSign; readonly system: ProbeId; readonly nodes: readonly NodeName[] }
  /** With `change`, a system has just changed. With `time-left`, nothing shows progress, but `within` is not over. */
  | { readonly kind: 'change' | 'time-left' }

/** A change counts as progress for this many ms, times the slowness. A started service needs a moment to listen. */
const afterChange = 3000

/** Without this limit, an overloaded machine would wait for every mistake until the end. */
const maxAfterChange = 15_000

type Known = Extract<Facts<Readonly<Record<string, unknown>>>, { kind: 'known' }>

const knownOf = (facts: ClusterFacts, node: NodeName, system: ProbeId): readonly Known[] => {
  const observed = facts[node][system]?.facts
  return observed?.kind === 'known' ? [observed] : []
}

const hasAll = (facts: Known['facts'], values: Transition['when']): boolean =>
  Object.entries(values).every(([name, value]) => JSON.stringify(facts[name]) === JSON.stringify(value))

const signOf = ({ facts }: Known, transitions: readonly Transition[]): ProgressSign | undefined =>
  transitions.find(({ when, unless }) => hasAll(facts, when) && !(unless && hasAll(facts, unless)))?.sign ??
  // A unit that ends again and again is `activating`, too.
  (facts['activeState'] === 'activating' && !facts['restarts'] ? 'start' : undefined)

/** A check of something that the learner has not begun does not pass by itself. */
export const mayStillPass = ({ check, outcome }: Judgement): boolean =>
  outcome === 'fail' || (outcome === 'not-yet' && check.underWay !== undefined)

/** @returns undefined if the outcome of the check is final */
export const findProgress = (judgement: Judgement, facts: ClusterFacts, slowness: number): Progress | undefined => {
  const { check, outcome, nodes: judged } = judgement
  const hasTime = measureTimeSinceChange(check, facts) < (check.within ?? 0) * slowness
  if (!mayStillPass(judgement) || !hasTime || hasGivenUp(judgement, facts)) return undefined
  const systems = listProbes(Object.keys(check.expect))
  const signs = systems.flatMap((system) =>
    nodeNames.flatMap((node) =>
      knownOf(facts, node, system).flatMap((known) => {
        const kind = signOf(known, getProbe(system).transitions ?? [])
        return kind === undefined ? [] : [{ kind, system, node }]
      })
    )
  )
  const [first] = signs
  if (first !== undefined) {
    const same = signs.filter(({ kind, system }) => kind === first.kind && system === first.system)
    return { kind: first.kind, system: first.system, nodes: same.map(({ node }) => node) }
  }
  const moment = Math.min(afterChange * slowness, maxAfterChange)
  const hasChanged = systems
    .flatMap((system) => nodeNames.flatMap((node) => knownOf(facts, node, system)))
    .some(({ changedSecondsAgo: ago, isUndated }) => !isUndated && ago !== undefined && ago * 1000 < moment)
  // The lab's own `underWay` holds.
  const isExcused = outcome === 'not-yet' && judged.some((one) => one.outcome === 'fail')
  return { kind: hasChanged || isExcused ? 'change' : 'time-left' }
}
