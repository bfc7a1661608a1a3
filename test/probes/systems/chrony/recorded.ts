import { readFileSync } from 'node:fs'
import { buildTopology, type NodeName } from '../../../../src/base/topology.ts'
import type { NodeFacts, ProbeId } from '../../../../src/probes/registry.ts'
import { readRecorded } from '../../recorded.ts'

/** The addresses in the recordings of the lab ntp. */
export const topology = buildTopology('10.81')

/** The probes in the recordings. */
const recordedProbes: readonly ProbeId[] = ['chrony', 'host']

/** The output of a controller in a situation: `solved`, or the name of a mistake of the lab. */
export const recorded = (situation: string, node: NodeName): string =>
  readFileSync(`test/fixtures/chrony/${situation}.${node}.txt`, 'utf8')

/** The facts of an output. */
export const factsOf = (node: NodeName, output: string): NodeFacts =>
  readRecorded(node, output, recordedProbes, topology)
