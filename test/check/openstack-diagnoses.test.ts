import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { type NodeName, topologyOf } from '../../src/topology.ts'
import { edit, readRecorded } from '../probe/recorded.ts'
import { everywhere, labOf } from './lab.ts'

/** Recordings of controllers with both labs solved, edited for faults that `quorate verify` does not make. */
const at = topologyOf('10.77')
const recorded = (node: NodeName): string => readFileSync(`test/fixtures/openstack/solved.${node}.txt`, 'utf8')

type Change = readonly [section: string, from: string | RegExp, to: string]

const factsWith = (...changes: readonly Change[]) =>
  everywhere((node) => {
    const own = node === 'controller1' ? changes : []
    const output = own.reduce(
      (last, [section, from, to]) => edit(last, section, (text) => text.replace(from, to)),
      recorded(node)
    )
    return readRecorded(node, output, ['keystone', 'placement', 'cinder', 'prometheus', 'pager'], at)
  })

const keystone = await labOf('keystone', { at, more: { projectName: 'genomics', volumeHost: 'volumes' } })
const monitoring = await labOf('monitoring', { at })

describe('the lab keystone', () => {
  it('passes when it is solved, also with the name of the VIP', () => {
    expect(keystone.unpassed(factsWith())).toEqual([])
    expect(keystone.unpassed(factsWith(['keystone.configuration', `@${at.vip}`, '@api:3306']))).toEqual([])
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

  it.each<readonly [string, ...Change]>([
    ['keystone.no-tables', 'keystone.tables', /.+/s, 'tables\t0'],
    ['keystone.no-database-server', 'keystone.tables', /.+/s, "ERROR 2002 (HY000): Can't connect"],
    ['keystone.everywhere', 'keystone.sockets', '10.77.0.11:5000', '0.0.0.0:5000'],
    ['keystone.not-started', 'keystone.unit', 'ActiveState=active', 'ActiveState=inactive'],
    ['keystone.no-cache', 'keystone.configuration', 'oslo_cache.memcache_pool', 'dogpile.cache.memory'],
    ['keystone.classic-queue', 'keystone.configuration', 'quorum_queue = true', 'quorum_queue = false'],
    ['keystone.foreign-keys', 'keystone.keys', 'keystone fernet-keys/1', 'root fernet-keys/1'],
    ['keystone.other-credential-keys', 'keystone.keys', /^\w{8} credential/m, '00000000 credential'],
    ['keystone.not-in-haproxy', 'keystone.balancer', /^keystone,controller3.*\n/m, ''],
    ['keystone.unchecked', 'keystone.balancer', /L7OK/g, 'L4OK'],
    ['keystone.check-fails', 'keystone.balancer', ',UP,', ',DOWN,'],
    ['keystone.timer-off', 'keystone.rotation', 'enabled', 'disabled'],
    ['placement.local-database', 'placement.configuration', /\[placement_database\]/g, '[database]'],
    ['placement.stray-endpoint', 'placement.catalogue', ':8778', ':8780'],
    ['cinder.unmanaged', 'cinder.resource', /.+/s, 'No such device or address']
  ])('names the cause %s', (code, ...change) => {
    expect(keystone.failed(factsWith(change)).map(({ codes }) => codes[0])).toEqual([code])
  })
})

describe('the lab monitoring', () => {
  const noHeartbeat: Change = ['pager.heartbeat', /"at":\d+/, '"at":0']

  it('passes when it is solved, although controller3 has no Prometheus', () => {
    expect(monitoring.unpassed(factsWith())).toEqual([])
  })

  it.each<readonly [string, ...Change]>([
    ['pager.away', 'pager.heartbeat', /.+/s, 'Connection refused\nend 1'],
    ['prometheus.failed', 'prometheus.unit', 'ActiveState=active', 'ActiveState=failed'],
    ['prometheus.no-heartbeat-rule', 'prometheus.rules', '"heartbeat"', '"none"'],
    ['prometheus.alertmanager-silent', 'prometheus.receivers', 'true', '']
  ])('names %s as the cause of a missing heartbeat', (code, ...change) => {
    expect(monitoring.failed(factsWith(noHeartbeat, change)).map(({ codes }) => codes[0])).toEqual([code])
  })
})
