import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { buildTopology, type NodeName, nodeNames } from '../../src/base/topology.ts'
import type { KnownFacts, ProbeId } from '../../src/probes/registry.ts'
import { readRecorded } from './recorded.ts'

/** The addresses in these recordings. */
const topology = buildTopology('10.20')

/** The probes in the recordings, by the folder of the recordings and the situation. */
const recordedProbes = {
  chrony: ['chrony', 'host'],
  memcached: ['host', 'memcached', 'oslo'],
  broken: ['chrony', 'host', 'memcached', 'oslo']
} as const satisfies Readonly<Record<string, readonly ProbeId[]>>

/** The facts of one probe in a recording of a controller with Debian 13. */
const factsOf = (probe: ProbeId, system: 'chrony' | 'memcached', situation: string, node: NodeName): KnownFacts => {
  const probes = recordedProbes[situation === 'broken' ? situation : system]
  const output = readFileSync(`test/fixtures/${system}/debian-13.${situation}.${node}.txt`, 'utf8')
  const observed = readRecorded(node, output, probes, topology)[probe]?.facts
  expect(observed?.kind).toBe('known')
  return observed?.kind === 'known' ? observed.facts : {}
}

describe('a controller with Debian 13', () => {
  it.each(nodeNames)('has the expected facts on time with the solved lab, on %s', (node) => {
    expect(factsOf('host', 'chrony', 'solved', node)).toMatchObject({ nameRight: true, firewallDrops: [] })
    expect(factsOf('chrony', 'chrony', 'solved', node)).toMatchObject({
      clock: 'watched',
      options: '-F 1 -x',
      restartNeeded: false,
      reference: 'time-source',
      stratum: 6,
      leap: 'normal',
      sourceState: 'selected',
      sourcePort: 1123,
      strangers: [],
      partnersMissing: [],
      allowed: [...nodeNames],
      open: false,
      servedBy: [...nodeNames],
      timeSource: 'answers'
    })
  })

  it('says why chronyd does not start', () => {
    expect(factsOf('chrony', 'chrony', 'no-option', 'controller2')).toMatchObject({
      activeState: 'failed',
      clock: 'forbidden',
      lastError: 'adjtimex(0x8001) failed : Operation not permitted'
    })
    expect(factsOf('chrony', 'chrony', 'option-in-environment', 'controller3')).toMatchObject({
      clock: 'forbidden',
      optionIgnored: true
    })
    expect(factsOf('chrony', 'chrony', 'misspelt-directive', 'controller1')).toMatchObject({
      activeState: 'failed',
      configurationError: 'Invalid directive at line 47 in file /etc/chrony/chrony.conf'
    })
  })

  it.each(nodeNames)('has the expected facts on the cache with the solved lab, on %s', (node) => {
    expect(factsOf('memcached', 'memcached', 'solved', node)).toMatchObject({
      bound: 'management',
      udp: false,
      port: 11211,
      memory: 96,
      maxConnections: 2560,
      restartNeeded: false,
      answeredBy: [...nodeNames]
    })
    expect(factsOf('oslo', 'memcached', 'solved', node)).toMatchObject({
      cacheControllers: [...nodeNames],
      cacheDeadRetry: 45,
      tokenDeadRetry: 45
    })
  })

  it('tells daemons that hang, a copied address and a packet filter', () => {
    expect(factsOf('chrony', 'memcached', 'broken', 'controller2')).toMatchObject({ suspended: true, answers: false })
    expect(factsOf('memcached', 'memcached', 'broken', 'controller2')).toMatchObject({
      suspended: true,
      answeredBy: ['controller1']
    })
    expect(factsOf('memcached', 'memcached', 'broken', 'controller3')).toMatchObject({
      activeState: 'failed',
      fileAddressesOf: ['controller1']
    })
    expect(factsOf('host', 'memcached', 'broken', 'controller3')).toMatchObject({
      firewallDrops: ['input: udp dport 123 drop']
    })
  })
})
