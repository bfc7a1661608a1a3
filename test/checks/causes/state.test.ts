import { describe, expect, it } from 'vitest'
import { buildTopology } from '../../../src/base/topology.ts'
import {
  buildSystemsScript,
  createPlaceFilter,
  type Description,
  readDescription
} from '../../../src/checks/causes/description.ts'
import { compareWithPassedSetup, findOddLines } from '../../../src/checks/causes/differences.ts'
import { listDifferences } from '../../../src/grading/submission/error-output.ts'
import type { BuiltInId } from '../../../src/probes/registry.ts'

const read = (...raw: string[][]) => readDescription(raw, (text) => text)
const since = (before: Description, now: Description, probes: BuiltInId[] = ['keystone']) =>
  listDifferences(
    compareWithPassedSetup('controller1', now, { at: '2027-01-01', description: before }, createPlaceFilter(probes))
  )

const usage = 'GRANT USAGE ON *.* TO `keystone`@`%` [hash 2E5E]'
const all = 'GRANT ALL PRIVILEGES ON `keystone`.* TO `keystone`@`%`'

const timers = `TimersCalendar={ OnCalendar=*-*-* 00:00:00 ; next_elapse=Wed 2026-12-30 00:00:00 UTC }
Id=rotate-keys.timer

TimersMonotonic={ OnUnitActiveUSec=1d ; next_elapse=1d 29min 14.071440s }
TimersMonotonic={ OnBootUSec=15min ; next_elapse=29min 12.590005s }
Id=systemd-tmpfiles-clean.timer
`

describe('state that is in no file', () => {
  const [whole, revoked] = [read(['grants', `${usage}\n${all}\n`]), read(['grants', `${usage}\n`])]

  it('shows a grant that is gone, at a check that depends on the database and at no other', () => {
    expect(since(whole, revoked)).toMatchObject([{ place: 'grants', here: [], there: [all] }])
    expect(since(whole, revoked, ['chrony'])).toEqual([])
  })

  it('shows an interface that is down or has another MTU, whatever the check is about', () => {
    const link = (index: number, rest: string) =>
      read([
        'network',
        `${index}: eth1@if${index + 1}: <BROADCAST,UP> ${rest} mode DEFAULT\\    link/ether 00:0${index}\n`
      ])
    const up = 'mtu 1500 qdisc noqueue state UP'
    const all = {
      controller1: link(1, 'mtu 1400 qdisc noqueue state DOWN'),
      controller2: link(3, up),
      controller3: link(5, up)
    }
    expect(
      listDifferences(findOddLines('controller1', all, createPlaceFilter(['chrony']), buildTopology('10.77')))
    ).toMatchObject([
      { place: 'network', here: ['link eth1: state DOWN, mtu 1400'], there: ['link eth1: state UP, mtu 1500'] }
    ])
  })

  it('has not changed where a system has not answered, or was not asked before', () => {
    const broker = read(['broker', '["user guest: tags [administrator] [hash 8613]"]'])
    expect(broker).toEqual({ broker: ['user guest: tags [administrator] [hash 8613]'] })
    expect([since(broker, read(['broker', 'null'])), since(whole, read()), since(read(), whole)]).toEqual([[], [], []])
  })

  it('does not make the files of a controller look removed that has told only this', () => {
    const withFile = read(['grants', usage], ['file', '/etc/hosts', '644 root:root', '127.0.0.1 localhost'])
    expect(since(withFile, revoked)).toEqual([])
  })

  it('has the schedule of a timer, and not its next run', () => {
    expect(read(['timers', timers]).timers).toEqual([
      'rotate-keys.timer: OnCalendar=*-*-* 00:00:00',
      'systemd-tmpfiles-clean.timer: OnBootUSec=15min, OnUnitActiveUSec=1d'
    ])
  })

  it('is compared with the other controllers, except for timers', () => {
    const nodes = { controller1: { ...revoked, ...read(['timers', timers]) }, controller2: { ...whole, timers: [] } }
    const found = findOddLines(
      'controller1',
      { ...nodes, controller3: nodes.controller2 },
      () => true,
      buildTopology('10.77')
    )
    expect(listDifferences(found)).toMatchObject([{ place: 'grants', there: [all] }])
  })

  it('costs nothing for a lab whose systems have none, while its checks pass', () => {
    expect(buildSystemsScript(['memcached', 'oslo'], false)).toBe('')
  })
})
