import type { FactValue } from '../../probes/probe.ts'
import { getProbe, listProbes } from '../../probes/registry.ts'
import { type ClusterFacts, type Judgement, lookUpEvidence, lookUpFact } from './evaluate.ts'
import type { Finding } from './finding.ts'
import { makeExcerpt } from './text.ts'

const textOf = (value: FactValue): string =>
  typeof value === 'object' ? value.join('\n') : value === undefined ? '' : String(value)

/** The cause is often at the end of a long message. */
const bounds = { lines: 12, columns: 400 }

/**
 * Collects the systems' own messages about checks that failed or have no verdict, and the errors that a service keeps
 * logging although its check passes. Each line is shown once, under the first check it explains. Passing checks come
 * last.
 */
export const collectErrorOutput = (
  judgements: readonly Judgement[],
  facts: ClusterFacts
): ReadonlyMap<Judgement, readonly Finding[]> => {
  const shown = new Set<string>()
  const isNew = (line: string): boolean => !shown.has(line) && shown.add(line).has(line)
  const outputFor = ({ outcome, nodes }: Judgement): readonly Finding[] =>
    nodes.flatMap(({ node, facts: judged }) => {
      const concerned = judged.flatMap(({ fact, outcome: one }) => (one === outcome ? [fact] : []))
      return (outcome === 'not-yet' ? [] : listProbes(concerned)).flatMap((id) =>
        (getProbe(id).errorOutput ?? []).flatMap(({ fact, explains, always = false }): readonly Finding[] => {
          if (outcome === 'pass' && !always) return []
          if (!explains.some((name) => concerned.includes(`${id}.${name}`))) return []
          const key = `${id}.${fact}`
          const state = lookUpFact(key, facts[node])
          const text = state.kind === 'value' ? makeExcerpt(textOf(state.value), bounds) : ''
          const lines = text.split('\n').filter((line) => line !== '' && isNew(`${node} ${line}`))
          if (lines.length === 0) return []
          const place = lookUpEvidence(key, facts[node])?.command ?? ''
          return [{ source: 'error-output', nodes: [node], place, lines: lines.map((text) => ({ text })), facts: [] }]
        })
      )
    })
  const passedLast = judgements.toSorted(
    (one, other) => Number(one.outcome === 'pass') - Number(other.outcome === 'pass')
  )
  return new Map(passedLast.map((judgement) => [judgement, outputFor(judgement)]))
}
