import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { readVrrpInstances } from '../../../../src/probes/systems/keepalived/configuration.ts'
import { keepalived } from '../../../../src/probes/systems/keepalived/keepalived.ts'
import { withSection } from '../../recorded.ts'
import { strictFacts } from '../../schema.ts'
import { factsOf, fixture, known, solved } from '../haproxy/recorded.ts'

const file = `! Configuration of keepalived
global_defs {
    router_id controller1
}
vrrp_script chk_haproxy {
    script "/bin/sh -c '/bin/kill -0 $(cat /run/haproxy.pid)'"
    interval 2
}
vrrp_instance openstack_vip {
    state BACKUP   # not the master
    interface eth0
    virtual_router_id 51
    priority 109
    unicast_peer {
        10.99.0.12
        10.99.0.13
    }
    authentication {
        auth_type PASS
        auth_pass ***
    }
    virtual_ipaddress {
        10.99.0.10/24 dev eth0
    }
    track_script {
        chk_haproxy
    }
}

auth 0123456789ab
`

const unit = (output: string): string =>
  withSection(
    output,
    'keepalived.unit',
    `now 1 (sh) R ${'0 '.repeat(18)}5000 0\nMainPID=9\nResult=success\nNRestarts=0\nActiveState=active\nSubState=running\nUnitFileState=enabled\nStateChangeTimestampMonotonic=1\nNeedDaemonReload=no\n`
  )

const running = (journal: string, conf = file): string =>
  ['package', 'file', 'journal'].reduce(
    (output, name) =>
      withSection(
        output,
        `keepalived.${name}`,
        { package: 'installed 1:2.2.7-1+b2\n', file: conf, journal: fixture(`keepalived/journal.${journal}.txt`) }[
          name
        ] ?? ''
      ),
    unit(solved())
  )

describe('keepalived', () => {
  it('has facts from its configuration and its journal', () => {
    const facts = known('keepalived', running('healthy.controller1'))
    expect(facts).toMatchObject({
      active: true,
      enabled: true,
      hasVip: true,
      routerId: 51,
      tracked: ['chk_haproxy'],
      state: 'MASTER'
    })
    expect(strictFacts(keepalived).safeParse(facts).error).toBeUndefined()
  })

  it.each([
    ['healthy.controller2', { state: 'BACKUP' }],
    ['auth-mismatch.controller2', { state: 'MASTER' }],
    ['haproxy-down.controller1', { state: 'FAULT' }],
    ['router-id-mismatch.controller2', { state: 'MASTER' }],
    ['partition.controller2', { state: 'MASTER' }]
  ])('has a state from its journal: %s', (journal, facts) => {
    expect(known('keepalived', running(journal))).toMatchObject(facts)
  })

  it.each([
    ['13-healthy.controller3', { state: 'MASTER' }],
    ['13-healthy.controller2', { state: 'BACKUP' }],
    ['13-auth-mismatch.controller1', { state: 'MASTER' }],
    ['13-script-failed.controller2', { state: 'FAULT' }],
    ['13-script-timed-out.controller1', { state: 'FAULT' }]
  ])('has a state from the journal of keepalived 2.3: %s', (journal, facts) => {
    expect(known('keepalived', running(journal, file.replace('openstack_vip', 'trial')))).toMatchObject(facts)
  })

  it('uses unicast also with peers that are no controllers', () => {
    const astray = running('healthy.controller1', file.replace('10.99.0.12', '10.99.0.22'))
    expect(known('keepalived', astray)).toMatchObject({ unicast: true })
    const alone = running('healthy.controller1', file.replace(/ +unicast_peer \{[^}]*\}\n/, ''))
    expect(known('keepalived', alone)).toMatchObject({ unicast: false })
  })

  it('has no state if it is not running, and is absent without its package', () => {
    const stopped = running('healthy.controller1').replace(
      'ActiveState=active\nSubState=running\nUnitFileState=enabled',
      'ActiveState=inactive\nSubState=dead\nUnitFileState=enabled'
    )
    expect(known('keepalived', stopped)).toMatchObject({ active: false, state: 'none' })
    expect(factsOf(solved()).keepalived?.facts).toEqual({ kind: 'absent' })
  })

  it('has no VIP without a file, or with one that is too long', () => {
    expect(known('keepalived', withSection(running('healthy.controller1'), 'keepalived.file', '', 1))).toMatchObject({
      hasVip: false
    })
    expect(known('keepalived', running('healthy.controller1', `${file}\n${'# \n'.repeat(40_000)}`)).hasVip).toBe(false)
  })
})

describe('a keepalived.conf', () => {
  it('may have braces on their own lines, and several instances', () => {
    const two = readVrrpInstances(
      'vrrp_instance a\n{\n priority 1\n virtual_ipaddress { 10.0.0.1 }\n}\nvrrp_instance b {\n nopreempt\n}'
    )
    expect(two).toMatchObject([
      { name: 'a', addresses: ['10.0.0.1'] },
      { name: 'b', addresses: [] }
    ])
  })

  it('never makes the parser throw', { timeout: 60_000 }, async () => {
    const word = fc.oneof(
      fc.constantFrom('vrrp_instance', '{', '}', '"', '!', '#', '\n', 'virtual_ipaddress', '10.99.0.10'),
      fc.string({ unit: 'binary', maxLength: 20 })
    )
    await fc.assert(
      fc.property(fc.array(word, { maxLength: 80 }), (words) => {
        for (const { name, addresses } of readVrrpInstances(words.join(' '))) {
          expect([typeof name, Array.isArray(addresses)]).toEqual(['string', true])
        }
      })
    )
    readVrrpInstances('{'.repeat(50_000))
    readVrrpInstances('a { '.repeat(20_000))
    readVrrpInstances('}'.repeat(50_000))
  })
})
