import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { FactCheck } from '../../course/schema/check.ts'
import type { Expectation, Matcher } from '../../course/schema/matcher.ts'
import { fillExpectation, type Values } from '../../course/variables.ts'
import type { EvidenceSource, FactValue, TooLarge, UnknownReason } from '../../probes/probe.ts'
import { describeFact, type FillIn, getProbe, listProbes, type NodeFacts, type ProbeId } from '../../probes/registry.ts'
import { findComparison, meetsMatcher } from './matcher.ts'
import type { Outcome } from './outcome.ts'

export type ClusterFacts = Readonly<Record<NodeName, NodeFacts>>

/** A probe run has to find these facts. */
export interface WantedFacts {
  /** Names that no probe has are ignored. */
  readonly facts: readonly string[]
  /** These probes are asked for all their facts when a failure has to be explained. */
  readonly toExplain: readonly ProbeId[]
  /** This function fills in the variables in the name of a fact, such as `port({{webPort}}).listening`. */
  readonly fillIn?: FillIn
}

/** A probe run is one round of questions to all controllers. */
export interface ProbeRun {
  readonly facts: ClusterFacts
  /** Asks the controllers again, for the facts that may explain a failure. @returns all facts */
  readonly explained: () => Promise<ClusterFacts>
  /** Asks for further facts, and returns only these facts. The function is missing for a submission. */
  readonly followUp?: (facts: readonly string[]) => Promise<ClusterFacts>
}

/** The state is the value of a fact on a controller, or the reason why the fact has no value. */
export type FactState =
  | { readonly kind: 'value'; readonly value: FactValue }
  | { readonly kind: 'absent' }
  | { readonly kind: 'unknown'; readonly reason: UnknownReason }
  | TooLarge

/** This judgement covers one fact of a check on one controller. */
export interface FactJudgement {
  readonly fact: string
  readonly matcher: Matcher
  readonly state: FactState
  readonly outcome: 'pass' | 'fail' | 'not-yet' | 'error'
  readonly evidence?: EvidenceSource
}

export interface NodeJudgement {
  readonly node: NodeName
  readonly outcome: FactJudgement['outcome']
  readonly facts: readonly FactJudgement[]
}

/** This judgement covers one check on all its controllers. `report.ts` puts it into words. */
export interface Judgement {
  readonly check: FactCheck
  readonly outcome: Outcome
  /** The list has the controllers that the check is about, and is empty if the check is blocked. */
  readonly nodes: readonly NodeJudgement[]
  /** The check with this name, within the same lab, has to pass first. */
  readonly blockedBy?: string
  /** If the check failed again after a pass, the tally counts the probe runs and the failures among them. */
  readonly tally?: { readonly failed: number; readonly runs: number }
}

/** Replaces the outcome of a check, before the checks that need it are judged. A blocked check stays blocked. */
export type Overrule = (check: FactCheck, outcome: Outcome) => Outcome | undefined

/** Judges the checks of one lab. The function is pure: the same facts give the same judgements. */
export const evaluateChecks = (
  checks: readonly FactCheck[],
  facts: ClusterFacts,
  values: Values,
  overrule?: Overrule
): readonly Judgement[] => {
  const done = new Map<string, Judgement>()
  const judge = (check: FactCheck, above: readonly string[]): Judgement => {
    const known = done.get(check.id)
    if (known !== undefined) return known
    const blockedBy = check.needs.map((id) => findBlocker(id, [...above, check.id])).find((id) => id !== undefined)
    const blocked = blockedBy === undefined ? undefined : ({ check, outcome: 'blocked', nodes: [], blockedBy } as const)
    const own = blocked ? (judgeAtOnce(check, facts, values) ?? blocked) : judgeEitherWay(check, facts, values)
    const outcome = overrule?.(check, own.outcome)
    const judgement: Judgement = outcome === undefined ? own : (blocked ?? { check, outcome, nodes: [] })
    done.set(check.id, judgement)
    return judgement
  }
  /**
   * Returns the first check in a chain of needs that does not pass, or undefined if all pass. A check that needs itself
   * or does not exist never passes.
   */
  const findBlocker = (id: string, above: readonly string[]): string | undefined => {
    const needed = checks.find((check) => check.id === id)
    if (needed === undefined || above.includes(id)) return id
    const judgement = judge(needed, above)
    return judgement.outcome === 'pass' ? undefined : (judgement.blockedBy ?? id)
  }
  return checks.map((check) => judge(check, []))
}

/** Returns the failure of a blocked check, if the learner has to see this failure now. */
const judgeAtOnce = (check: FactCheck, facts: ClusterFacts, values: Values): Judgement | undefined => {
  if (check.failsAtOnce === undefined) return undefined
  const judgement = judgeEitherWay(check, facts, values)
  return judgement.outcome === 'fail' && isUrgent(check, judgement.nodes, facts, values) ? judgement : undefined
}

/** Accepts `expect` or `orExpect`. A failure is told in terms of `expect`, because the lesson asks for that. */
const judgeEitherWay = (check: FactCheck, facts: ClusterFacts, values: Values): Judgement => {
  const judgement = judgeOnNodes(check, check.expect, facts, values)
  if (judgement.outcome === 'pass' || check.orExpect === undefined) return judgement
  const other = judgeOnNodes(check, check.orExpect, facts, values)
  return other.outcome === 'pass' ? other : judgement
}

const judgeOnNodes = (check: FactCheck, expected: Expectation, facts: ClusterFacts, values: Values): Judgement => {
  const expectation = Object.entries(fillExpectation(expected, values))
  const scope = typeof check.on === 'string' ? nodeNames : nodeNames.filter((name) => check.on.includes(name))
  const nodes = scope.map((node): NodeJudgement => {
    const judged = expectation.map(([fact, matcher]) => judgeFact(fact, matcher, node, scope, facts))
    return {
      node,
      outcome: pickWorstOutcome(
        judged.map(({ outcome }) => outcome),
        onOneNode
      ),
      facts: judged
    }
  })
  const outcome = combineOutcomes(
    check.on,
    nodes.map((one) => one.outcome)
  )
  const isOpen = outcome === 'fail' && isExcused(check, nodes, facts, values) && !isUrgent(check, nodes, facts, values)
  return { check, outcome: isOpen ? 'not-yet' : outcome, nodes: blameBegun(check, nodes, facts, values) }
}

/** Keeps the failure on the controllers where the learner has begun. The untouched controllers get `not-yet`. */
const blameBegun = (
  { notBegun, on }: FactCheck,
  nodes: readonly NodeJudgement[],
  facts: ClusterFacts,
  values: Values
): readonly NodeJudgement[] => {
  const failed = nodes.filter(({ outcome }) => outcome === 'fail')
  const open = failed.filter(({ node }) => holdsOn(node, notBegun, facts, values))
  // The other scopes compare the controllers, or need only one of them.
  if ((typeof on === 'string' && on !== 'each') || open.length === failed.length) return nodes
  return nodes.map((one) => (open.includes(one) ? { ...one, outcome: 'not-yet' } : one))
}

const holdsOn = (node: NodeName, expectation: Expectation | undefined, facts: ClusterFacts, values: Values): boolean =>
  expectation !== undefined &&
  Object.entries(fillExpectation(expectation, values)).every(
    ([fact, matcher]) => judgeFact(fact, matcher, node, [node], facts).outcome === 'pass'
  )

const isUrgent = (check: FactCheck, nodes: readonly NodeJudgement[], facts: ClusterFacts, values: Values): boolean =>
  nodes.some(({ node, outcome }) => outcome === 'fail' && holdsOn(node, check.failsAtOnce, facts, values))

/** Tells whether a failure does not count yet: the learner has not begun, or the system is still changing. */
const isExcused = (check: FactCheck, nodes: readonly NodeJudgement[], facts: ClusterFacts, values: Values): boolean => {
  const holds = (expectation: Expectation | undefined, on: readonly NodeJudgement[]): boolean =>
    on.length > 0 && on.every(({ node }) => holdsOn(node, expectation, facts, values))
  const failed = nodes.filter(({ outcome }) => outcome === 'fail')
  return (
    holds(check.notBegun, nodes) ||
    (holds(check.underWay, failed) && measureTimeSinceChange(check, facts) < (check.within ?? 0))
  )
}

/** Returns the milliseconds since the systems of a check changed last, on any controller. */
export const measureTimeSinceChange = (check: FactCheck, facts: ClusterFacts): number => {
  const probes = listProbes(Object.keys(check.expect))
  const changes = nodeNames.flatMap((node) =>
    probes.flatMap((probe) => {
      const observed = facts[node][probe]?.facts
      return observed?.kind === 'known' && observed.changedSecondsAgo !== undefined ? [observed.changedSecondsAgo] : []
    })
  )
  return 1000 * Math.min(...changes, Number.POSITIVE_INFINITY)
}

/**
 * Tells whether a check fails on a controller where systemd has given up one of the check's services, which then never
 * starts by itself. A service that is not enabled may belong to Pacemaker, which starts it.
 */
export const hasGivenUp = ({ check, nodes }: Judgement, facts: ClusterFacts): boolean =>
  nodes
    .filter(({ outcome }) => outcome === 'fail')
    .some(({ node }) =>
      listProbes(Object.keys(check.expect)).some((probe) => {
        const observed = facts[node][probe]?.facts
        return (
          observed?.kind === 'known' && observed.facts['activeState'] === 'failed' && observed.facts['enabled'] === true
        )
      })
    )

const judgeFact = (
  fact: string,
  matcher: Matcher,
  node: NodeName,
  scope: readonly NodeName[],
  facts: ClusterFacts
): FactJudgement => {
  const state = lookUpFact(fact, facts[node])
  const others = () =>
    scope.flatMap((other) => {
      const seen = lookUpFact(fact, facts[other])
      return other === node || seen.kind !== 'value' ? [] : [seen.value]
    })
  const outcome =
    state.kind === 'unknown'
      ? 'error'
      : state.kind === 'absent'
        ? 'not-yet'
        : meetsMatcher(matcher, state.value, findComparison(matcher) === undefined ? [] : others())
          ? 'pass'
          : 'fail'
  const evidence = lookUpEvidence(fact, facts[node])
  return { fact, matcher, state, outcome, ...(evidence === undefined ? {} : { evidence }) }
}

/** Returns the state of a fact on a controller. If no probe has the fact, it is unknown, and `lint` reports it. */
export const lookUpFact = (fact: string, facts: NodeFacts): FactState => {
  const description = describeFact(fact)
  const observed = description && facts[description.probe]?.facts
  if (description === undefined || observed === undefined) return { kind: 'unknown', reason: 'not-understood' }
  if (observed.kind !== 'known') return observed
  const name = stripProbeName(fact, description.probe)
  if (observed.lost?.some((lost) => lost === name || lost === description.section)) {
    return { kind: 'unknown', reason: facts[description.probe]?.isLate ? 'time-out' : 'not-understood' }
  }
  return { kind: 'value', value: observed.facts[name] }
}

/** Returns the command that shows a fact, with its output. */
export const lookUpEvidence = (fact: string, facts: NodeFacts): EvidenceSource | undefined => {
  const description = describeFact(fact)
  if (description === undefined) return undefined
  const observation = facts[description.probe]
  const section =
    observation?.facts.kind === 'absent' ? getProbe(description.probe).absenceShownBy : description.section
  return observation?.evidence[section]
}

const stripProbeName = (fact: string, probe: ProbeId): string => fact.slice(probe.length + 1)

type Order = readonly FactJudgement['outcome'][]

/** The first outcome of this list that occurs decides. On one controller, a certain failure comes first. */
const onOneNode: Order = ['fail', 'error', 'not-yet']

/** Controllers can be compared only when the facts of all controllers are known. */
const onCluster: Order = ['error', 'not-yet', 'fail']

const pickWorstOutcome = (all: readonly FactJudgement['outcome'][], order: Order): FactJudgement['outcome'] =>
  order.find((outcome) => all.includes(outcome)) ?? 'pass'

const combineOutcomes = (on: FactCheck['on'], nodes: readonly FactJudgement['outcome'][]): FactJudgement['outcome'] => {
  if (on === 'cluster') return pickWorstOutcome(nodes, onCluster)
  if (on !== 'any' && on !== 'exactly-one') return pickWorstOutcome(nodes, onOneNode)
  const passes = nodes.filter((outcome) => outcome === 'pass').length
  if (on === 'exactly-one' && passes > 1) return 'fail'
  // A controller with unknown facts may be the passing controller, or a second passing controller.
  if (nodes.includes('error') && !(on === 'any' && passes > 0)) return 'error'
  if (passes > 0) return 'pass'
  return nodes.every((outcome) => outcome === 'not-yet') ? 'not-yet' : 'fail'
}
