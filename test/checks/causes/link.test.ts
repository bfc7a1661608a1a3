// Situations with more than one thing wrong, made of real recordings.

import { describe, expect, it } from 'vitest'
import { addDifferences } from '../../../src/authoring/proofs/check-state.ts'
import { readLabRecording, restoreSetting } from '../../../src/authoring/proofs/recording/replay-lab.ts'
import { forEachNode, type NodeName, nodeNames } from '../../../src/base/topology.ts'
import type { CheckResult } from '../../../src/checks/judge/outcome.ts'
import { describeFailure } from '../../../src/checks/wording/failure.ts'
import { layOutFailure } from '../../../src/checks/wording/rows.ts'
import { en } from '../../../src/i18n/en/index.ts'
import type { RawSetup } from '../../../src/probes/setup/setup.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { readRightSetups } from '../../../src/testbed/explaining/right-setups.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

const course = await loadSharedCourse('labs')
const page = { messages: en, columns: 200, paint: createPaint(false, true) }

/** The screen and the details of a check that fails on the controllers of a solved lab, after a change. */
const explain = async (
  id: string,
  found: Partial<CheckResult>,
  change: (raw: RawSetup, node: NodeName) => RawSetup
) => {
  const lab = course.labs.find((one) => id.startsWith(`${one.id}.`))!
  const solved = (await readLabRecording(course, lab, 13, 'solved'))!
  const score = { outcome: 'fail', points: 0, possible: 1 } as const
  const check = { ...score, id, task: '', title: '', durationMs: 0, failedOn: nodeNames, observed: 'no', ...found }
  const raw = await forEachNode(async (node) => change(solved.description!.nodes[node], node))
  const right = await readRightSetups(course, lab, 13)
  const { checks } = addDifferences(
    restoreSetting(course, solved, 'en'),
    lab,
    { ...score, id: lab.id, checks: [check] },
    raw,
    right
  )
  const { parts, details } = describeFailure(checks[0]!, { messages: en, locale: 'en' })
  return { screen: layOutFailure(parts, page).join('\n'), all: layOutFailure([...parts, ...details], page).join('\n') }
}

const edit = (raw: RawSetup, name: string, change: (text: string) => string): RawSetup =>
  raw.map((row) => (row[0] === name || row[1] === name ? row.with(-1, change(row.at(-1) ?? '')) : row))

const database = '/etc/mysql/mariadb.conf.d/99-openstack.cnf'
const withFilter = (raw: RawSetup, node: NodeName) =>
  node === 'controller1' ? edit(raw, database, (text) => `${text}\n[mysqld]\nbinlog_do_db = openstack\n`) : raw

describe('a failed experiment', () => {
  it("of the broker says that no cause was found, and nothing of the database's file", async () => {
    const { screen, all } = await explain('rabbitmq.leader-loss', { stepsPassed: 5 }, withFilter)
    expect(screen).toMatch(/^found +no\nnote +Quorate has found no cause.\nlook +journalctl -u rabbitmq-server /)
    expect(all).not.toContain('mysql')
  })

  it("of the broker begins with the broker's policy", async () => {
    const { screen } = await explain('rabbitmq.leader-loss', { stepsPassed: 5 }, (raw, node) =>
      edit(withFilter(raw, node), 'broker', (text) =>
        JSON.stringify([...JSON.parse(text), 'policy / short: message-ttl=60'])
      )
    )
    expect(screen).toMatch(/^In the users, permissions and policies of the broker.*\n.*message-ttl/)
  })

  it('of the database shows an added setting, but below what was found', async () => {
    const { screen } = await explain('galera.row-on-every-node', { stepsPassed: 2 }, withFilter)
    expect(screen).toMatch(/^found .*It may be harmless:.*binlog_do_db/s)
  })
})

it.each([
  ['power.agent', 'file(/usr/sbin/fence_eps).exists', false],
  ['power.bmc-reached', 'connect(10.77.0.1:8443).open', true]
])('a packet filter is evidence for %s only if its fact needs the network', async (id, fact, isShown) => {
  const rules = 'table inet bmc {\n chain out {\n  tcp dport 8443 reject\n }\n}\n'
  const { all } = await explain(id, { failedFacts: [fact], failedOn: ['controller3'] }, (raw, node) =>
    node === 'controller2' ? edit(raw, 'firewall', () => rules) : raw
  )
  expect(all.includes('8443 reject')).toBe(isShown)
})

describe('in grow', () => {
  const newer = (raw: RawSetup) => [
    ...raw,
    ['newer', '/etc/default/clustercheck', 'clustercheck'],
    ['newer', database, 'mariadb']
  ]

  it('the only controller that has disabled the broker is not shown as the wrong one', async () => {
    const { all } = await explain(
      'grow.broker-managed',
      { failedFacts: ['unit(rabbitmq-server).enabled'] },
      (raw, node) =>
        edit(newer(raw), 'units', (text) =>
          node === 'controller1' ? text : `${text}\nrabbitmq-server.service enabled`
        )
    )
    expect(all).not.toMatch(/differs|has changed/)
  })

  it('a failure of the brokers shows both mistakes, and nothing of the next page', async () => {
    const diagnoses = [{ code: 'a', message: 'The broker on controller2 is stopped.', nodes: ['controller2'] }] as const
    const { screen, all } = await explain(
      'grow.brokers',
      { diagnoses, failedFacts: ['rabbitmq.partitionHandling'] },
      (raw, node) =>
        raw.filter(
          ([, path = '']) =>
            node === 'controller1' ||
            !(/haproxy|corosync/.test(path) || (node === 'controller3' && path.endsWith('/rabbitmq.conf')))
        )
    )
    expect(screen).toContain('controller3 lacks /etc/rabbitmq/rabbitmq.conf')
    expect(screen).toContain(diagnoses[0]?.message)
    expect(all).not.toMatch(/haproxy|corosync/i)
  })
})

it('two controllers with different causes both get theirs', async () => {
  const diagnoses = (['controller1', 'controller3'] as const).map((code) => ({
    code,
    message: `${code} is wrong.`,
    nodes: [code]
  }))
  const { screen } = await explain('memcached.running', { diagnoses }, (raw) => raw)
  expect(screen).toMatch(/^controller1 is wrong.\n\ncontroller3 is wrong./)
})

it('the two controllers with the same wrong line are shown, and not the third', async () => {
  const failure = { failedOn: ['controller2', 'controller3'], failedFacts: ['memcached.active'] } as const
  const { screen, all } = await explain('memcached.running', failure, (raw, node) =>
    node === 'controller1' ? raw : edit(raw, '/etc/memcached.conf', (text) => text.replace('-u memcache', '-u cache'))
  )
  expect(screen).toMatch(/^In .* on controller2, controller3.*\n.*-u cache/)
  expect(all).not.toContain('controller1')
})

it('a cause that quotes an option has the line of that option below it', async () => {
  const diagnoses = [{ code: 'a', message: '/etc/memcached.conf on controller1 has a foreign address in `-l`.' }]
  const { screen } = await explain('memcached.running', { diagnoses, failedFacts: ['memcached.active'] }, (raw) =>
    edit(raw, '/etc/memcached.conf', (text) => text.replace(/^-l .*/m, '-l controller1,controller2,controller3'))
  )
  expect(screen).toMatch(/foreign address.*-l controller1,controller2,controller3/s)
})
