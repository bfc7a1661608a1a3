import type { FactValue } from '../probe/probe.ts'
import { probeOf, probesOf } from '../probe/registry.ts'
import { type ClusterFacts, type Judgement, lookUpEvidence, lookUpFact } from './evaluate.ts'
import type { ErrorOutput } from './outcome.ts'
import { makeExcerpt } from './text.ts'

const textOf = (value: FactValue): string =>
  typeof value === 'object' ? value.join('\n') : value === undefined ? '' : String(value)

/** The systems' own messages about failed checks. Each text is shown once, under the first check that it explains. */
export const collectErrorOutput = (
  judgements: readonly Judgement[],
  facts: ClusterFacts
): ReadonlyMap<Judgement, readonly ErrorOutput[]> => {
  const shown = new Set<string>()
  const wordsFor = ({ outcome, nodes }: Judgement): readonly ErrorOutput[] =>
    outcome !== 'fail'
      ? []
      : nodes.flatMap(({ node, facts: judged }) => {
          const failed = judged.flatMap(({ fact, outcome: one }) => (one === 'fail' ? [fact] : []))
          return probesOf(failed).flatMap((id) =>
            (probeOf(id).errorOutput ?? []).flatMap(({ fact, explains }) => {
              const key = `${id}.${fact}`
              if (!explains.some((name) => failed.includes(`${id}.${name}`))) return []
              const state = lookUpFact(key, facts[node])
              const text = state.kind === 'value' ? makeExcerpt(textOf(state.value)) : ''
              if (text === '' || shown.has(`${node} ${text}`)) return []
              shown.add(`${node} ${text}`)
              return [{ node, command: lookUpEvidence(key, facts[node])?.command ?? '', lines: text.split('\n') }]
            })
          )
        })
  return new Map(judgements.map((judgement) => [judgement, wordsFor(judgement)]))
}
