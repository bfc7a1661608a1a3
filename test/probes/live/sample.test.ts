import { isDeepStrictEqual } from 'node:util'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { nodeNames } from '../../../src/base/topology.ts'
import { buildSampleScript, readSample, type Sample } from '../../../src/probes/live/sample.ts'
import { mapSystems, type QueryId } from '../../../src/probes/live/systems.ts'
import { nonce, topology } from '../recorded.ts'
import {
  balancerText,
  brokerText,
  clusterText,
  findingOf,
  found,
  galeraText,
  type MachineDifference,
  outputOf,
  readFrom,
  recordedQueries,
  sampleFor,
  scriptFor,
  timeText
} from './recorded.ts'

const timeout = { timeout: 60_000 }

describe('the sample of a controller where everything is solved', () => {
  it.each(nodeNames)('is seen as it is on %s', (node) => {
    const { machine, answers } = sampleFor(node)
    expect(machine).toMatchObject({
      holdsVip: node === 'controller1',
      links: { management: 'up', cluster: 'up' },
      services: {
        chrony: { kind: 'running' },
        galera: { kind: 'running', startedAt: 37_200 },
        rabbitmq: { kind: 'running' },
        keepalived: { kind: 'absent' }
      }
    })
    expect(answers).toMatchObject({
      galera: {
        status: { answer: 'answered', replicates: true, ready: true, status: 'Primary', state: 'Synced', size: 3 }
      },
      corosync: {
        quorum: { quorate: true, votes: 3, expected: 3 },
        links: [
          { reached: 3, of: 3 },
          { reached: 3, of: 3 }
        ]
      },
      pacemaker: { cluster: { kind: 'member', quorate: true, maintenance: false } },
      rabbitmq: { broker: { kind: 'answers', state: 'running', partitions: [], alarms: [] } },
      chrony: { tracking: { reference: 'time-source', synchronised: true } }
    })
  })

  it('names members, resources and servers', () => {
    const { pacemaker, rabbitmq, haproxy } = sampleFor('controller1').answers
    expect(pacemaker).toMatchObject({ cluster: { members: nodeNames.map((name) => ({ name, state: 'online' })) } })
    expect(rabbitmq).toMatchObject({ broker: { running: nodeNames.map((name) => `rabbit@${name}`) } })
    expect(haproxy).toEqual({ servers: expect.arrayContaining([expect.objectContaining({ up: true, serving: true })]) })
  })
})

describe('the machine', () => {
  const machineOf = (difference: MachineDifference) => sampleFor('controller2', {}, difference).machine

  it('has services that are absent, stopped, halted by a signal, or run', () => {
    const { services } = machineOf({
      without: ['mariadbd', 'memcached'],
      uninstalled: ['memcached'],
      halted: ['corosync']
    })
    expect(services).toMatchObject({
      memcached: { kind: 'absent' },
      galera: { kind: 'stopped' },
      corosync: { kind: 'suspended' },
      haproxy: { kind: 'running' }
    })
  })

  it('has networks that are cut, or have lost their address', () => {
    expect(machineOf({ cut: ['eth1'] }).links).toEqual({ management: 'up', cluster: 'cut' })
    expect(machineOf({ bare: ['eth0'] }).links).toEqual({ management: 'no-address', cluster: 'up' })
  })

  it('says nothing of daemons that do not run, whatever was known of them', () => {
    const output = outputOf('controller2', {}, { without: ['mariadbd', 'corosync'] })
    const before = sampleFor('controller2')
    const after = readSample(scriptFor('controller2', []), output, before)
    expect(after?.answers).toEqual({ ...before.answers, galera: {}, corosync: {} })
  })

  describe('whose addresses and processes are known', () => {
    const before = sampleFor('controller2')
    const { known } = before.machine
    const states = known.processes.map(({ id, name }) => `${id} ${name === 'corosync' ? 'T' : 'S'}`).join(' ')
    const short = (routed: string) =>
      outputOf('controller2')
        .replace(/^(?:init|process|\d+:) .*\n/gm, '')
        .replace(/^routed .*$/m, `routed${routed}\nstates ${states}`)

    it('has them as they were, and the processes in their new states', () => {
      const { machine } = readSample(scriptFor('controller2'), short(known.routed), before) ?? {}
      expect(machine).toMatchObject({
        links: before.machine.links,
        holdsVip: before.machine.holdsVip,
        services: { ...before.machine.services, corosync: { kind: 'suspended' } }
      })
    })

    it('is not to be understood where they are other ones now, or nobody knew them', () => {
      expect(readSample(scriptFor('controller2'), short(' 10.9.9.9'), before)).toBeUndefined()
      expect(readSample(scriptFor('controller2'), short(known.routed))).toBeUndefined()
    })
  })

  it('is all that is known where its daemons were not asked', () => {
    const output = outputOf('controller1')
    const answers = readSample(scriptFor('controller1', []), output)?.answers
    expect(answers).toEqual(mapSystems(() => ({})))
  })
})

describe('what daemons in trouble say', () => {
  it('is told of Galera', () => {
    expect(found('galera.status', { text: galeraText('node3-stopped.controller1') })).toMatchObject({
      size: 2,
      status: 'Primary'
    })
    expect(found('galera.status', { text: galeraText('partition-minority.controller3') })).toMatchObject({
      status: 'non-Primary',
      state: 'Initialized',
      ready: false
    })
    expect(
      found('galera.status', { text: galeraText('wsrep-off.controller3').replace('wsrep_on\tON', 'wsrep_on\tOFF') })
    ).toMatchObject({
      replicates: false,
      status: 'Disconnected'
    })
    const refused = "ERROR 2002 (HY000): Can't connect to local server through socket '/run/mysqld/mysqld.sock' (111)"
    expect(found('galera.status', { text: refused, exitCode: 1 })).toMatchObject({
      answer: 'no-socket',
      size: undefined
    })
  })

  it('is told of Corosync', () => {
    expect(
      found('corosync.quorum', clusterText('corosync', 'no-quorum-stop', 'controller1', 'quorumtool'))
    ).toMatchObject({
      quorate: false,
      votes: 1,
      expected: 3
    })
    expect(
      found(
        'corosync.quorum',
        clusterText('corosync', 'no-quorum-provider', 'controller3', 'quorumtool'),
        'controller3'
      )
    ).toBe('unclear')
    expect(found('corosync.links', clusterText('corosync', 'two-links-link0-cut', 'controller1', 'cfgtool'))).toEqual([
      { reached: 2, of: 3 },
      { reached: 3, of: 3 }
    ])
  })

  it('is told of Pacemaker', () => {
    expect(
      found('pacemaker.cluster', clusterText('pacemaker', 'pacemaker-down', 'controller3', 'crm_mon'), 'controller3')
    ).toEqual({
      kind: 'apart'
    })
    expect(found('pacemaker.cluster', clusterText('pacemaker', 'standby', 'controller1', 'crm_mon'))).toMatchObject({
      members: expect.arrayContaining([expect.objectContaining({ state: 'standby' })])
    })
    expect(
      found('pacemaker.cluster', clusterText('pacemaker', 'fencing-failed', 'controller2', 'crm_mon'), 'controller2')
    ).toMatchObject({
      members: expect.arrayContaining([{ name: 'controller1', state: 'unclean' }])
    })
    expect(found('pacemaker.cluster', clusterText('pacemaker', 'vip-bad-nic', 'controller1', 'crm_mon'))).toMatchObject(
      {
        resources: expect.arrayContaining([expect.objectContaining({ state: expect.stringMatching(/wanted|failed/) })])
      }
    )
  })

  it('is told of a copy that Pacemaker has not promoted', () => {
    const { text } = clusterText('pacemaker', 'standby', 'controller1', 'crm_mon')
    const unpromoted = text.replace(/(<resource id="p_api-ip" [^>]*role=")Started/, '$1Unpromoted')
    expect(found('pacemaker.cluster', { text: unpromoted })).toMatchObject({
      resources: expect.arrayContaining([expect.objectContaining({ name: 'p_api-ip', unpromotedOn: ['controller2'] })])
    })
  })

  it('is told of RabbitMQ', () => {
    expect(found('rabbitmq.broker', { text: brokerText('paused', 'controller3') }, 'controller3')).toMatchObject({
      state: 'paused'
    })
    expect(found('rabbitmq.broker', { text: brokerText('app-stopped', 'controller3') }, 'controller3')).toMatchObject({
      state: 'stopped',
      running: []
    })
    const alarmed = brokerText('solved', 'controller3').replace(
      '"alarms":[]',
      '"alarms":[{"what":"disk","node":"rabbit@controller3"},{"what":"disk","node":"rabbit@controller2"}]'
    )
    expect(found('rabbitmq.broker', { text: alarmed }, 'controller3')).toMatchObject({ alarms: ['disk'] })
    expect(
      found('rabbitmq.broker', { text: brokerText('rejected', 'controller3'), exitCode: 1 }, 'controller3')
    ).toEqual({
      kind: 'rejected'
    })
    expect(found('rabbitmq.broker', { text: '', exitCode: 142 })).toBe('silent')
  })

  it('is told of HAProxy', () => {
    const finding = found('haproxy.servers', { text: balancerText('state.db-active-stopped') })
    expect(finding).toEqual(expect.arrayContaining([expect.objectContaining({ up: false })]))
  })

  it('is told of the clock', () => {
    expect(found('chrony.tracking', { text: timeText.ownClock })).toMatchObject({ reference: 'own-clock' })
    expect(found('chrony.tracking', { text: '506 Cannot talk to daemon\n', exitCode: 1 })).toBe('unclear')
  })

  it.each(recordedQueries.map(({ id }) => id))('is silence where %s ran out of time', (id) => {
    expect(found(id, { text: '', exitCode: 124 })).toBe('silent')
  })

  it.each(recordedQueries.map(({ id }) => id))(
    'is unclear where %s is spoken in another language, or not at all',
    (id) => {
      const unclear = (text: string, exitCode: number) => {
        const finding = found(id, { text, exitCode })
        return finding === 'unclear' || (id === 'galera.status' && typeof finding === 'object' && finding !== null)
      }
      expect(unclear('无法连接\n', 1)).toBe(true)
      expect(unclear('timeout: failed to run command: No such file or directory\n', 127)).toBe(true)
      expect(unclear('', 0)).toBe(true)
    }
  )
})

/** The least that each answer of a healthy cluster contains. */
const healthy: Partial<Record<QueryId, object>> = {
  'chrony.tracking': {},
  'galera.status': { status: 'Primary' },
  'rabbitmq.broker': { kind: 'answers' },
  'corosync.quorum': { quorate: true },
  'corosync.links': {},
  'pacemaker.cluster': { kind: 'member' },
  'haproxy.servers': {}
}

const healthyIn = (sample: Sample): readonly string[] =>
  recordedQueries.flatMap(({ id }) => {
    const finding = findingOf(sample, id)
    const isHealthy =
      typeof finding === 'object' &&
      Object.entries(healthy[id] ?? {}).every(([key, value]) => Reflect.get(finding, key) === value) &&
      !(id === 'haproxy.servers' && isDeepStrictEqual(finding, []))
    return isHealthy ? [id] : []
  })

describe('an output that is not whole', () => {
  const output = outputOf('controller1')
  const whole = sampleFor('controller1')

  it('says what its whole parts say, and nothing of the others', timeout, async () => {
    await fc.assert(
      fc.property(fc.nat({ max: output.length - 1 }), (length) => {
        const sample = readFrom('controller1', output.slice(0, length))
        if (sample === undefined) return
        for (const { id } of recordedQueries) {
          const finding = findingOf(sample, id)
          if (finding !== 'unclear') expect(finding).toEqual(findingOf(whole, id))
        }
      }),
      { numRuns: 150 }
    )
  })

  it('is nothing where the machine is not to be seen, or marks are mixed up', () => {
    expect(readFrom('controller1', '')).toBeUndefined()
    expect(readFrom('controller1', output + output)).toBeUndefined()
    expect(readFrom('controller1', output.replaceAll(nonce, 'b'.repeat(32)))).toBeUndefined()
    expect(readFrom('controller1', output.replace(/^\d+: .*\n/gm, ''))).toBeUndefined()
    expect(readFrom('controller1', output.replace(/^init .*\n/m, ''))).toBeUndefined()
  })

  it('never looks well where noise stands for an answer, and never throws', timeout, async () => {
    const noise = fc.oneof(
      fc.string({ maxLength: 300 }),
      fc.string({ unit: 'binary', maxLength: 300 }),
      fc.constantFrom('\u0000\u001b[2J', '{', '<pacemaker-result', '[]', 'x'.repeat(300_000), '\n'.repeat(20_000))
    )
    await fc.assert(
      fc.property(noise, fc.constantFrom(0, 1, 2, 127), (text, exitCode) => {
        const printed = { text: text.replaceAll(nonce, ''), exitCode }
        const parts = Object.fromEntries(recordedQueries.map(({ id }) => [id, printed]))
        expect(healthyIn(sampleFor('controller1', parts))).toEqual([])
      }),
      { numRuns: 150 }
    )
  })

  it('never throws where lines of it are mixed up', timeout, async () => {
    const lines = output.split('\n')
    await fc.assert(
      fc.property(fc.shuffledSubarray(lines, { minLength: lines.length >> 1 }), (mixed) => {
        const sample = readFrom('controller1', mixed.join('\n'))
        if (sample !== undefined) expect(healthyIn(sample).length).toBeLessThan(recordedQueries.length)
      }),
      { numRuns: 60 }
    )
  })

  it('cannot bring names that do harm', () => {
    const text = clusterText('pacemaker', 'standby', 'controller1', 'crm_mon').text
    const evil = text.replaceAll(
      'controller1',
      '\u001b]0;x\u0007evil&#27;[2J'.replaceAll('\u001b', '&#x1b;').replaceAll('\u0007', '')
    )
    const finding = found('pacemaker.cluster', { text: evil })
    expect(JSON.stringify(finding)).not.toMatch(/\\u00/)
  })
})

describe('the text of a sample', () => {
  const { known } = sampleFor('controller1').machine
  const { text } = buildSampleScript(recordedQueries, known, { node: 'controller1', topology }, nonce)

  it('writes to no file', () => {
    const targets = [...text.matchAll(/>\s*("?[/$][^\s;|)]*)/g)].map(([, target]) => target)
    expect(new Set(targets)).toEqual(new Set(['/dev/null']))
  })

  it('bounds every query to a daemon in time', () => {
    for (const program of ['corosync-quorumtool', 'corosync-cfgtool', 'crm_mon', 'socat', 'chronyc', '\\$client']) {
      expect(text).toMatch(new RegExp(`timeout -k [\\d.]+ [\\d.]+ ${program}`))
    }
    expect(text).toMatch(/set -- 'timeout -k [\d.]+ [\d.]+' [\s\S]*\$limit erl_call/)
  })

  it('does not take the node name with which checks ask the broker', () => {
    expect(text).toContain('erl_call -R -address')
  })

  it('looks at processes that are known', () => {
    expect(text).toContain(`'${known.processes.map(({ id }) => id).join(' ')}'\n`)
  })
})
