// This module puts into words what a check expects, and what the check has found.

import type { NodeName } from '../../base/topology.ts'
import type { Localization } from '../../course/localization.ts'
import type { FactJudgement, Judgement, NodeJudgement } from './evaluate.ts'
import { findComparison } from './matcher.ts'
import type { Mismatch } from './outcome.ts'
import type { Wording } from './script-words.ts'

/** This fact explains an outcome, and is shown for these controllers. */
export interface ShownFact {
  readonly fact: string
  readonly judgements: readonly { readonly node: NodeName; readonly judged: FactJudgement }[]
}

/** Selects the facts that did not pass. A fact that is compared between controllers is shown for all of them. */
export const selectFactsToShow = ({ outcome, nodes, check }: Judgement): readonly ShownFact[] => {
  if (outcome === 'pass' || outcome === 'blocked') return []
  const all = [...new Set(nodes.flatMap(({ facts }) => facts.map(({ fact }) => fact)))]
  const notPassed = (node: NodeJudgement): boolean => node.outcome !== 'pass'
  const everywhere = check.on === 'any' || check.on === 'exactly-one' || !nodes.some(notPassed)
  return all.flatMap((fact) => {
    const judgements = nodes.flatMap(({ node, facts }) => {
      const judged = facts.find((one) => one.fact === fact)
      return judged === undefined ? [] : [{ node, judged }]
    })
    const failing = judgements.filter(({ judged }) => judged.outcome !== 'pass')
    if (failing.length === 0 && !everywhere) return []
    const compares = judgements.some(({ judged }) => findComparison(judged.matcher) !== undefined)
    return [{ fact, judgements: everywhere || compares ? judgements : failing }]
  })
}

export const describeExpected = (
  { check }: Judgement,
  shown: readonly ShownFact[],
  format: Wording,
  { messages }: Localization
): string => {
  const statements = shown.flatMap(({ fact, judgements }) => {
    const matcher = judgements[0]?.judged.matcher
    return matcher === undefined
      ? []
      : [messages.check.fact({ fact: format.name(fact), value: format.matcher(fact, matcher) })]
  })
  const of = messages.check.statements(statements)
  if (check.on === 'any' || check.on === 'exactly-one') return messages.check.scopes[check.on]({ of })
  return of
}

/** Describes the values of the facts. Controllers with the same value are named together. */
export const describeObserved = (shown: readonly ShownFact[], format: Wording, { messages }: Localization): string =>
  messages.check.statements(
    shown.map(({ fact, judgements }) => {
      const seen = groupByValue(judgements, format.found).map(messages.check.seen)
      return messages.check.fact({ fact: format.name(fact), value: messages.check.list(seen) })
    })
  )

const groupByValue = (judgements: ShownFact['judgements'], write: Wording['found']): Mismatch['found'] =>
  [...Map.groupBy(judgements, ({ judged }) => write(judged))].map(([value, same]) => ({
    value,
    nodes: same.map(({ node }) => node)
  }))

export const listMismatches = (
  { check, tally }: Judgement,
  shown: readonly ShownFact[],
  format: Wording,
  { messages: { check: words } }: Localization
): readonly Mismatch[] => {
  const scope = check.on === 'any' || check.on === 'exactly-one' ? words.scopes[check.on] : undefined
  const all = shown.flatMap(({ fact, judgements }): readonly Mismatch[] => {
    const matcher = judgements[0]?.judged.matcher
    if (matcher === undefined) return []
    const found = groupByValue(judgements, format.found)
    // A controller that does not answer has the same reason for each fact.
    if (judgements.every(({ judged }) => judged.state.kind === 'unknown')) return [{ found }]
    if (typeof matcher !== 'boolean') {
      const of = format.matcher(fact, matcher)
      const needed = scope?.({ of }) ?? (of === words.script.succeeds ? undefined : of)
      return [{ name: format.name(fact), found, ...(needed && { needed }) }]
    }
    const statements = groupByValue(judgements, (judged) =>
      judged.state.kind === 'value' && typeof judged.state.value === 'boolean'
        ? format.statement(fact, judged.state.value)
        : words.fact({ fact: format.name(fact), value: format.found(judged) })
    )
    return [{ found: statements, ...(scope && { needed: scope({ of: format.statement(fact, matcher) }) }) }]
  })
  const distinct = [...new Map(all.map((mismatch) => [JSON.stringify(mismatch), mismatch])).values()]
  if (tally === undefined) return distinct
  return distinct.map((mismatch) => ({
    ...mismatch,
    found: mismatch.found.map((seen) => ({ ...seen, value: words.statements([seen.value, words.tally(tally)]) }))
  }))
}
