import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { DiagnosisDefinition } from '../../course/schema/diagnosis.ts'
import { fillExpectation, findPlaceholders, type Values } from '../../course/variables.ts'
import type { FactValue } from '../../probes/probe.ts'
import { describeFact } from '../../probes/registry.ts'
import { collectErrorOutput } from './error-output.ts'
import { type ClusterFacts, type Judgement, lookUpFact } from './evaluate.ts'
import { findComparison, meetsMatcher } from './matcher.ts'

/** A cause is a diagnosis together with the controllers on which it applies. */
export interface Cause {
  readonly definition: DiagnosisDefinition
  readonly nodes: readonly NodeName[]
  /** The texts of the diagnosis mention these facts. */
  readonly mentioned: Readonly<Record<string, FactValue>>
}

/** A check shows at most this many causes, because more would bury the likeliest cause. */
const maxCauses = 3

/**
 * Finds the known causes of failed checks. A cause is shown only if it explains a failed fact, because a wrong cause
 * costs a learner more than no cause. Each cause is shown once, under the first check that it explains.
 */
export const diagnoseFailures = (
  judgements: readonly Judgement[],
  definitions: readonly DiagnosisDefinition[],
  facts: ClusterFacts,
  values: Values
): ReadonlyMap<Judgement, readonly Cause[]> => {
  const failures = judgements.filter(({ outcome }) => outcome === 'fail').map(failureOf)
  if (failures.length === 0) return new Map()
  const failedFacts = [...new Set(failures.flatMap((failure) => failure.facts))]
  const fitting = definitions
    .filter((definition) => canExplain(definition, failedFacts))
    .map((definition): Fit => ({ definition, nodes: fittingNodes(withOutput(definition), facts, values) }))
    .filter(({ nodes }) => nodes.length > 0)
    .sort((one, other) => compareByLikelihood(one.definition, other.definition))
  const errorOutput = collectErrorOutput(judgements, facts)
  const shown = new Set<Fit>()
  const found = new Map<Judgement, readonly Cause[]>()
  for (const failure of failures) {
    const explaining = fitting.filter(
      (fit) => isWhereItFailed(failure, fit) && canExplain(fit.definition, failure.facts)
    )
    const explainedOn = [
      ...explaining.flatMap(({ definition, nodes }) => (definition.fallback ? [] : nodes)),
      ...(errorOutput.get(failure.judgement) ?? []).flatMap(({ nodes }) => nodes)
    ]
    const givesWay = ({ definition, nodes }: Fit): boolean =>
      definition.fallback === true && nodes.every((node) => explainedOn.includes(node))
    const chosen = explaining.filter((fit) => !shown.has(fit) && !givesWay(fit)).slice(0, maxCauses)
    for (const fit of chosen) shown.add(fit)
    found.set(
      failure.judgement,
      chosen.flatMap((fit) => causesOf(fit.definition, nodesToName(failure, fit), facts))
    )
  }
  return found
}

/** Returns the fact with the output of a diagnosis's script, or an empty list if the diagnosis has no script. */
export const listOutputFacts = ({ run }: DiagnosisDefinition): readonly string[] =>
  run === undefined ? [] : [`command(${run}).lines`]

const withOutput = (definition: DiagnosisDefinition): DiagnosisDefinition => ({
  ...definition,
  when: { ...definition.when, ...Object.fromEntries(listOutputFacts(definition).map((fact) => [fact, { not: [] }])) }
})

/** Lists, as facts, the scripts that are worth running: their diagnoses explain a failure if they print something. */
export const findFollowUps = (
  judgements: readonly Judgement[],
  definitions: readonly DiagnosisDefinition[],
  facts: ClusterFacts,
  values: Values
): readonly string[] =>
  definitions.flatMap((definition) =>
    listOutputFacts(definition).filter(() => {
      const found = diagnoseFailures(judgements, [{ ...definition, run: undefined }], facts, values)
      return [...found.values()].flat().length > 0
    })
  )

/** A fit is a diagnosis with the controllers on which its condition holds. */
interface Fit {
  readonly definition: DiagnosisDefinition
  readonly nodes: readonly NodeName[]
}

interface Failure {
  readonly judgement: Judgement
  readonly facts: readonly string[]
  readonly nodes: readonly NodeName[]
}

const failureOf = (judgement: Judgement): Failure => {
  const { check, nodes: all } = judgement
  const passing = all.filter(({ outcome }) => outcome === 'pass')
  // If only one controller may pass and several pass, the passing controllers are the failure.
  const tooMany = check.on === 'exactly-one' && passing.length > 1
  const nodes = tooMany ? passing : all.filter(({ outcome }) => outcome === 'fail')
  const facts = nodes.flatMap((node) => node.facts.filter(({ outcome }) => tooMany || outcome === 'fail'))
  return { judgement, facts: facts.map(({ fact }) => fact), nodes: nodes.map(({ node }) => node) }
}

/** The exit code, output, lines and number of one script are views of the same result. */
const subjectOf = (fact: string): string => (fact.startsWith('command(') ? fact.slice(0, fact.lastIndexOf('.')) : fact)

/** Tells whether a diagnosis says something about one of the facts. */
export const canExplain = ({ when, explains }: DiagnosisDefinition, facts: readonly string[]): boolean =>
  [...Object.keys(when), ...explains].some((own) => facts.some((fact) => subjectOf(fact) === subjectOf(own)))

const isWhereItFailed = (failure: Failure, { definition: { on }, nodes }: Fit): boolean =>
  on === 'anywhere' || on === 'several' || nodes.some((node) => failure.nodes.includes(node))

/** A check of one controller says nothing about the other controllers, on which the same facts may be right. */
const nodesToName = ({ judgement }: Failure, { definition: { on }, nodes }: Fit): readonly NodeName[] =>
  on === 'any' ? nodes.filter((node) => judgement.nodes.some((one) => one.node === node)) : nodes

/** Sorts fallbacks last, then by rank, then by the number of facts that the diagnosis checks. */
const compareByLikelihood = (one: DiagnosisDefinition, other: DiagnosisDefinition): number =>
  Number(one.fallback ?? false) - Number(other.fallback ?? false) ||
  other.rank - one.rank ||
  Object.keys(other.when).length - Object.keys(one.when).length

const fittingNodes = ({ on, when }: DiagnosisDefinition, facts: ClusterFacts, values: Values): readonly NodeName[] => {
  const expectation = Object.entries(fillExpectation(when, values))
  const seen = (fact: string, node: NodeName): FactValue => {
    const state = lookUpFact(fact, facts[node])
    return state.kind === 'value' ? state.value : undefined
  }
  const fits = (node: NodeName): boolean =>
    expectation.every(([fact, matcher]) => {
      const others = nodeNames.filter((other) => other !== node && lookUpFact(fact, facts[other]).kind === 'value')
      return meetsMatcher(
        matcher,
        seen(fact, node),
        findComparison(matcher) === undefined ? [] : others.map((other) => seen(fact, other))
      )
    })
  const nodes = nodeNames.filter(fits)
  if (on === 'each') return nodes.length === nodeNames.length ? nodes : []
  if (on === 'several') return nodes.length > 1 ? nodes : []
  const allSeen = nodeNames.every((node) =>
    expectation.every(([fact]) => lookUpFact(fact, facts[node]).kind === 'value')
  )
  return on !== 'cluster' || allSeen ? nodes : []
}

/** Makes one cause for each group of controllers on which the text of the diagnosis is the same. */
const causesOf = (
  definition: DiagnosisDefinition,
  nodes: readonly NodeName[],
  facts: ClusterFacts
): readonly Cause[] => {
  const texts = [definition.message.en, definition.message['zh-CN'], definition.look ?? '']
  const mentions = [...texts.flatMap(findPlaceholders), ...listOutputFacts(definition)].filter(
    (name) => describeFact(name) !== undefined
  )
  const groups = new Map<string, { nodes: NodeName[]; mentioned: Readonly<Record<string, FactValue>> }>()
  for (const node of nodes) {
    const mentioned = Object.fromEntries(
      mentions.map((fact) => {
        const state = lookUpFact(fact, facts[node])
        return [fact, state.kind === 'value' ? state.value : undefined]
      })
    )
    const key = JSON.stringify(mentioned)
    groups.getOrInsert(key, { nodes: [], mentioned }).nodes.push(node)
  }
  return [...groups.values()].map((group) => ({ definition, ...group }))
}
