import { readFileSync } from 'node:fs'
import type { NodeName } from '../../../../src/base/topology.ts'
import type { ClusterFacts } from '../../../../src/checks/judge/evaluate.ts'
import type { KnownFacts, NodeFacts } from '../../../../src/probes/registry.ts'
import { edit, readRecorded } from '../../recorded.ts'

/**
 * The output of the probe on a real controller in a given situation: with RabbitMQ 3.10.8, and in the folder `13` with
 * RabbitMQ 4.0.5 on Debian 13. The recordings are from several labs, so prefix and hash of the cookie were made the same.
 */
export const recorded = (situation: string, node: NodeName = 'controller3'): string =>
  readFileSync(`test/fixtures/rabbitmq/${situation}.${node}.txt`, 'utf8')

/** All facts in such an output. */
export const nodeFactsOf = (output: string, node: NodeName): NodeFacts => readRecorded(node, output, ['rabbitmq'])

/** The facts about RabbitMQ in such an output; throws if there are none. */
export const knownFrom = (output: string, node: NodeName = 'controller3'): KnownFacts => {
  const observed = nodeFactsOf(output, node).rabbitmq?.facts
  if (observed?.kind !== 'known') throw new Error(`not known: ${JSON.stringify(observed)}`)
  return observed.facts
}

/** Changes the answer of the broker. */
export const editBroker = (output: string, change: Readonly<Record<string, unknown>>): string =>
  edit(output, 'rabbitmq.broker', (text) => {
    const said: unknown = JSON.parse(text)
    if (typeof said !== 'object' || said === null) throw new Error('the broker said nothing')
    return JSON.stringify({ ...said, ...change })
  })

/** The solved lab, with other outputs on some controllers. */
export const clusterWith = (outputs: Partial<Record<NodeName, string>> = {}): ClusterFacts => {
  const facts = (node: NodeName): NodeFacts => nodeFactsOf(outputs[node] ?? recorded('solved', node), node)
  return { controller1: facts('controller1'), controller2: facts('controller2'), controller3: facts('controller3') }
}
