import { describe, expect, it } from 'vitest'
import { type NodeName, nodeNames } from '../../../src/base/topology.ts'
import { collectErrorOutput } from '../../../src/checks/judge/error-output.ts'
import { evaluateChecks } from '../../../src/checks/judge/evaluate.ts'
import { getProbe, facts as knownFacts, probeIds } from '../../../src/probes/registry.ts'
import { factsOf, solved as solvedOutput, withSection } from '../../probes/recorded.ts'
import { check, given, solved } from './facts.ts'
import { everywhere } from './lab.ts'

describe('what a system itself says', () => {
  it('comes from facts that exist, and explains others that exist', () => {
    for (const id of probeIds) {
      for (const { fact, explains } of getProbe(id).errorOutput ?? []) {
        for (const name of [fact, ...explains]) expect(knownFacts.has(`${id}.${name}`), `${id}.${name}`).toBe(true)
      }
    }
  })

  it('is shown on the controller where a fact that it explains failed, and once', () => {
    const failing = given(solved, 'controller2', {
      'oslo.wellFormed': false,
      'oslo.readerError': 'nova.conf:3: No section header'
    })
    const checks = [check('file', { 'oslo.wellFormed': true }), check('cache', { 'oslo.wellFormed': true })]
    const shown = [...collectErrorOutput(evaluateChecks(checks, failing, {}), failing).values()]
    expect(shown.map((words) => words.map(({ nodes, lines }) => [...nodes, ...lines.map(({ text }) => text)]))).toEqual(
      [[['controller2', 'nova.conf:3: No section header']], []]
    )
  })

  it('is not shown for checks that pass', () => {
    const active = check('active', { 'memcached.active': true })
    const judgements = evaluateChecks([active], solved, {})
    expect([...collectErrorOutput(judgements, given(solved, 'controller1', {})).values()]).toEqual([[]])
  })
})

describe('an answer that is not understood', () => {
  const garbled = (node: NodeName) => factsOf(node, withSection(solvedOutput(node), 'memcached.peers', 'something new'))
  const facts = everywhere(garbled)

  it('takes only its own facts with it', () => {
    const checks = [check('reach', { 'memcached.answeredBy': nodeNames }), check('boot', { 'memcached.enabled': true })]
    expect(evaluateChecks(checks, facts, {}).map(({ outcome }) => outcome)).toEqual(['error', 'pass'])
  })
})
