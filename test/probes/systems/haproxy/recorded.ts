import { readFileSync } from 'node:fs'
import { expect } from 'vitest'
import { type Release, releases } from '../../../../src/base/release.ts'
import { type NodeName, nodeNames } from '../../../../src/base/topology.ts'
import type { KnownFacts, NodeFacts, ProbeId } from '../../../../src/probes/registry.ts'
import { edit, readRecorded, withSection } from '../../recorded.ts'

/** The probes of this system, in the order in which they were recorded. */
export const own = ['clustercheck', 'haproxy', 'api', 'vip', 'keepalived'] as const satisfies readonly ProbeId[]

/** The output of a controller with the solved lab haproxy, on Debian 12 or 13. */
export const solved = (node: NodeName = 'controller1', release: Release = 12): string =>
  readFileSync(`test/fixtures/haproxy/solved${release === 12 ? '' : `-${release}`}.${node}.txt`, 'utf8')

export const factsOf = (output: string, node: NodeName = 'controller1'): NodeFacts => readRecorded(node, output, own)

/** Each controller on each release. */
export const recordings = releases.flatMap((release) => nodeNames.map((node) => [node, release] as const))

/** The facts of one probe; throws if there are none. */
export const known = (probe: ProbeId, output: string, node: NodeName = 'controller1'): KnownFacts => {
  const observed = factsOf(output, node)[probe]?.facts
  expect(observed?.kind).toBe('known')
  return observed?.kind === 'known' ? observed.facts : {}
}

/** The facts after a change of one section in the recording. */
export const given = (section: `${ProbeId}.${string}`, change: (text: string) => string): KnownFacts =>
  known(section.split('.')[0] as ProbeId, edit(solved(), section, change))

/** The facts with another output of one section. */
export const having = (section: `${ProbeId}.${string}`, text: string, exitCode = 0): KnownFacts =>
  known(section.split('.')[0] as ProbeId, withSection(solved(), section, text, exitCode))

export const fixture = (path: string): string => readFileSync(`test/fixtures/${path}`, 'utf8')
