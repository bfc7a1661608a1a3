import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { compareWithRightSetups } from '../../../src/checks/causes/right-setups.ts'
import { listSettings } from '../../../src/checks/causes/settings.ts'
import { listAbsentLines, listPresentLines } from '../../../src/checks/judge/finding.ts'

type Files = Record<string, string>

const settingsOf = (files: Files) =>
  listSettings(
    Object.entries(files).map(([path, text]) => ['file', path, '644 root:root', text]),
    (text) => text
  )

const theirs = { prefix: '10.80', days: 7, name: 'cloud-db' }
const values = { prefix: '10.77', days: 9, name: 'region-one-db' }

const compare = (own: Files, ways: Files[], isToFind = (_word: string) => false) => {
  const setups = ways.map((files) => {
    const settings = settingsOf(files)
    return { values: theirs, nodes: { controller1: settings, controller2: settings, controller3: settings } }
  })
  return compareWithRightSetups(
    'controller1',
    { settings: settingsOf(own), values },
    { setups, isToFind },
    () => true
  ).map((found) => ({ lines: listPresentLines(found), missing: listAbsentLines(found) }))
}

const mysql = (text: string, name = '99-own.cnf') => ({ [`/etc/mysql/conf.d/${name}`]: `[mysqld]\n${text}` })
const haproxy = (text: string) => ({ '/etc/haproxy/haproxy.cfg': `global\n  maxconn 4000\n${text}` })
const cib = (text: string) => ({
  '/var/lib/pacemaker/cib/cib.xml': `<cib epoch="${text.length}"><configuration>${text}</configuration></cib>`
})

describe('the difference from right setups', () => {
  it("shows the learner's line, and not the right value", () => {
    expect(compare(mysql('binlog_format = STATEMENT'), [mysql('binlog_format = ROW')])).toEqual([
      { lines: ['[mysqld] binlog_format = STATEMENT'], missing: [] }
    ])
  })

  it('shows a wrong value although the right setups have drawn different ones', () => {
    const setups = [7, 12].map((days) => {
      const settings = settingsOf(mysql(`expire_logs_days = ${days}`))
      return {
        values: { ...theirs, days },
        nodes: { controller1: settings, controller2: settings, controller3: settings }
      }
    })
    const own = { settings: settingsOf(mysql('expire_logs_days = 90')), values }
    expect(compareWithRightSetups('controller1', own, { setups, isToFind: () => false }, () => true)).toMatchObject([
      { lines: [{ text: '[mysqld] expire_logs_days = 90' }] }
    ])
  })

  it('names a missing setting without its value, also where another file has a default', () => {
    const right = { ...mysql('bind-address = 127.0.0.1', '50-server.cnf'), ...mysql('bind-address = 10.80.0.11') }
    expect(compare(mysql('bind-address = 127.0.0.1', '50-server.cnf'), [right])).toEqual([
      { lines: [], missing: ['[mysqld] bind-address'] }
    ])
  })

  it('names a missing setting although another right setup does not use that program', () => {
    expect(compare(mysql('a = 1'), [mysql('a = 1\nport = 2'), haproxy('')])).toEqual([
      { lines: [], missing: ['[mysqld] port'] }
    ])
  })

  it('names what the solution has, unless the learner uses the other program of another way', () => {
    const keepalived = { '/etc/keepalived/keepalived.conf': 'priority 100' }
    const ways = [mysql('a = 1\nport = 2'), { ...mysql('a = 1'), ...keepalived }]
    expect(compare(mysql('a = 1'), ways)).toEqual([{ lines: [], missing: ['[mysqld] port'] }])
    expect(compare({ ...mysql('a = 1'), ...keepalived }, ways)).toEqual([])
  })

  it.each(['"--b=2 --a=9"', "'--a=9\n --b=2'", '--b=2 \\\n  --a=9', '" \\\n --a=9 \\\n --b=2"'])(
    'compares the options in the variable %j one by one',
    (value) => {
      const file = (text: string) => ({ '/etc/default/program': `ARGS=${text}\nOTHER=1\n` })
      expect(compare(file(value), [file('"--a=1 --b=2 --c=3"')])).toEqual([
        { lines: ['ARGS: --a=9'], missing: ['ARGS: --c'] }
      ])
    }
  )

  it('shows the members of a group that stand in another order', () => {
    const group = (id: string, ...members: string[]) =>
      cib(`<group id="${id}">${members.map((one) => `<primitive id="${one}" type="T"/>`).join('')}</group>`)
    expect(compare(group('g', 'b', 'a'), [group('g', 'a', 'b')])).toEqual([
      { lines: ['group g: members=b,a'], missing: [] }
    ])
    expect(compare(group('own', 'a', 'b'), [group('g', 'a', 'b')])).toEqual([])
  })

  it('does not name a setting that the lesson leaves to be found', () => {
    const right = mysql('log_bin = binlog\nlog_slave_updates = ON')
    expect(compare(mysql('log_bin = binlog'), [right], (word) => word === 'log_slave_updates')).toEqual([])
  })

  it("is none for the learner's own addresses, names and numbers, in any file and spelling", () => {
    const right = mysql('bind-address = 10.80.0.11\nwsrep_cluster_name = cloud-db\nexpire_seconds = 604800')
    const own = mysql('bind_address=10.77.0.11\nwsrep_cluster_name="region-one-db"\nexpire_seconds=777600', 'z.cnf')
    expect(compare(own, [right])).toEqual([])
  })

  it('is none for a setting in which the right setups differ, or that one of them lacks', () => {
    const ways = [mysql('wsrep_sst_method = rsync\nback_log = 1'), mysql('wsrep_sst_method = mariabackup')]
    expect(compare(mysql('wsrep_sst_method = mysqldump'), ways)).toEqual([])
  })

  it('names a missing block once, and takes a renamed one for the same', () => {
    const block = (name: string) => haproxy(`listen ${name}\n  mode tcp\n  option httpchk`)
    expect(compare(haproxy(''), [block('galera')])).toEqual([{ lines: [], missing: ['listen galera'] }])
    expect(compare(block('database'), [block('galera')])).toEqual([])
  })

  it("compares Pacemaker's configuration without the ids that the tools make up", () => {
    const vip = (id: string, more = '') =>
      cib(`<primitive id="vip" class="ocf"><instance_attributes id="${id}">
        <nvpair id="${id}-1" name="cidr_netmask" value="24"/>${more}</instance_attributes></primitive>`)
    expect(compare(vip('pcs'), [vip('crmsh')])).toEqual([])
    expect(compare(vip('pcs', '<nvpair id="x" name="nic" value="eth9"/>'), [vip('crmsh')])).toEqual([
      { lines: ['primitive vip: nic=eth9'], missing: [] }
    ])
  })

  const resource = (id: string, ...names: readonly string[]) =>
    `<primitive id="${id}" class="x">${names.map((name) => `<nvpair name="${name}" value="1"/>`).join('')}</primitive>`

  it('names a missing setting that another right setup has in a block with another name', () => {
    const [own, right] = [cib(resource('fence', 'ip')), cib(resource('fence', 'ip', 'ssl_insecure'))]
    expect(compare(own, [right, cib(resource('bmc', 'ip', 'ssl_insecure'))])).toEqual([
      { lines: [], missing: ['primitive fence: ssl_insecure'] }
    ])
    expect(compare(own, [right, cib(resource('bmc', 'ip'))])).toEqual([])
  })

  it('names a missing block that all right setups have, whatever they call the others', () => {
    const ways = ['fence', 'bmc'].map((name) => cib(resource(name, 'ip') + resource('volume')))
    expect(compare(cib(resource('fence', 'ip')), ways)).toEqual([{ lines: [], missing: ['primitive volume'] }])
    expect(compare(cib(resource('fence', 'ip') + resource('cinder')), ways)).toEqual([])
  })

  it('shows a constraint with its rule as one line', () => {
    const location = (attribute: string) =>
      cib(
        `${resource('vip')}<rsc_location id="a" rsc="vip"><rule id="b" score-attribute="${attribute}"/></rsc_location>`
      )
    expect(compare(location('ping'), [location('pingd')])[0]?.lines).toEqual([
      'rsc_location rsc=vip rule score-attribute=ping'
    ])
  })

  it('takes no line of a script for a setting, even if its first line is missing', () => {
    const script = (head: string) => ({ '/usr/local/bin/check': `${head}read -r line` })
    expect(compare(script(''), [script('#!/bin/bash\n')])).toEqual([])
  })

  it('is none between any file and itself', async () => {
    const line = fc.array(fc.constantFrom('a', 'b', ' ', '  ', '=', ': ', '{', '}', '[x]', '7', '"', '- '))
    await fc.assert(
      fc.property(fc.array(line.map((parts) => parts.join(''))), (lines) => {
        const files = { '/etc/a/b.conf': lines.join('\n') }
        expect(compare(files, [files])).toEqual([])
      }),
      { seed: 1 }
    )
  })
})
