import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { buildTopology, type NodeName } from '../../../src/base/topology.ts'
import { joinOutput } from '../../../src/probes/output.ts'
import { probes } from '../../../src/probes/registry.ts'
import { edit, nonce, readRecorded } from '../../probes/recorded.ts'
import { everywhere, labOf } from './lab.ts'

/** Recordings of controllers with both labs solved, edited for faults that `quorate verify` does not make. */
const at = buildTopology('10.77')
const recorded = (node: NodeName): string => readFileSync(`test/fixtures/openstack/solved.${node}.txt`, 'utf8')

const nothingMissing = joinOutput(
  { sections: new Map([['agents.missing', { output: '', exitCode: 0 }]]), exitCode: 0 },
  nonce
)

type Change = readonly [section: string, from: string | RegExp, to: string]

const factsWith = (...changes: readonly Change[]) =>
  everywhere((node) => {
    const own = node === 'controller1' ? changes : []
    const output = own.reduce(
      (last, [section, from, to]) => edit(last, section, (text) => text.replace(from, to)),
      recorded(node)
    )
    const cluster = readFileSync(`test/fixtures/pacemaker/solved-13.${node}.txt`, 'utf8')
    return {
      ...readRecorded(node, cluster, ['pacemaker'], at),
      ...readRecorded(node, nothingMissing, ['agents'], at),
      ...readRecorded(node, output, ['keystone', 'placement', 'cinder', 'prometheus', 'pager'], at)
    }
  })

const keystone = await labOf('keystone', { at, more: { projectName: 'genomics', volumeHost: 'volumes' } })
const monitoring = await labOf('monitoring', { at })

describe('the lab keystone', () => {
  it('takes the cache servers from an argument of the backend, which overrides memcache_servers', () => {
    const text = `backend_argument = url:${at.vip}:11211\nbackend_argument = password:hunter2\nmemcache_servers`
    expect(probes.keystone.sections.configuration.mask?.(text)).toMatch(/url:10\.77.*\nbackend_argument = \*\*\*/)
    const facts = factsWith(['keystone.configuration', 'memcache_servers', text.replace(/\n.*/, '')])
    expect(keystone.failed(facts).map(({ id }) => id)).toEqual(['cache'])
  })

  it('passes when it is solved, also with the name of the VIP', () => {
    expect(keystone.unpassed(factsWith())).toEqual([])
    expect(keystone.unpassed(factsWith(['keystone.configuration', `@${at.vip}`, '@api:3306']))).toEqual([])
  })

  it.each<readonly [string, string, ...Change]>([
    [
      'first',
      'a 401 for the method',
      'keystone.stranger',
      /The request[^"]*/,
      'Attempted to authenticate with an unsupported method.'
    ],
    ['private-keys', 'a folder that cannot be entered', 'keystone.keys', '700 keystone', '600 keystone'],
    ['private-keys', 'a key that cannot be read', 'keystone.keys', '600 keystone', '0 keystone']
  ])('fails the check %s for %s', (check, _what, ...change) => {
    expect(keystone.failed(factsWith(change)).map(({ id }) => id)).toEqual([check])
  })

  it('asks Placement again where Keystone has failed on its login, and not where it has refused it', () => {
    const changedAgo = (answer: string) => {
      const facts = factsWith(['placement.log', /^/, `Bad response code while validating token: ${answer}\n`])
      const found = facts.controller1.placement?.facts
      return found?.kind === 'known' ? found.changedSecondsAgo : undefined
    }
    expect(changedAgo('502 Bad Gateway (HTTP 502)')).toBe(0)
    expect(changedAgo('The request you have made requires authentication. (HTTP 401)')).toBeGreaterThan(0)
  })
})

describe('the lab monitoring', () => {
  const noHeartbeat: Change = ['pager.heartbeat', /"at":\d+/, '"at":0']

  it('fails when alerts go to only one Alertmanager', () => {
    const facts = factsWith(['prometheus.alertmanagers', '2', '1'])
    expect(monitoring.failed(facts).map(({ id }) => id)).toEqual(['can-fire'])
  })

  it('passes when it is solved, although controller3 has no Prometheus', () => {
    expect(monitoring.unpassed(factsWith())).toEqual([])
  })

  it.each<readonly [string, ...Change]>([
    ['pager.away', 'pager.heartbeat', /.+/s, 'Connection refused\nend 1'],
    ['prometheus.no-heartbeat-rule', 'prometheus.rules', '"heartbeat"', '"none"'],
    ['prometheus.alertmanager-silent', 'prometheus.receivers', 'true', '']
  ])('names %s as the cause of a missing heartbeat', (code, ...change) => {
    expect(monitoring.failed(factsWith(noHeartbeat, change)).map(({ codes }) => codes[0])).toEqual([code])
  })
})
