import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type NodeName, nodeNames } from '../../../../src/base/topology.ts'
import { rabbitmq } from '../../../../src/probes/systems/rabbitmq/rabbitmq.ts'
import { edit, nonce, sectionOf, topology, withSection } from '../../recorded.ts'
import { printed, runsProbes, serve } from '../../run-section.ts'
import { strictFacts } from '../../schema.ts'
import { editBroker, knownFrom, nodeFactsOf, recorded } from './recorded.ts'

const members = ['rabbit@controller1', 'rabbit@controller2', 'rabbit@controller3']
const solved = (node: NodeName = 'controller1'): string => recorded('solved', node)
const observe = (output: string, node: NodeName = 'controller1') => nodeFactsOf(output, node).rabbitmq?.facts

const withoutBroker = { lost: expect.arrayContaining(['broker']) }

describe('RabbitMQ on a controller with the solved lab', () => {
  it.each(nodeNames)('has the expected facts on %s', (node) => {
    expect(knownFrom(solved(node), node)).toMatchObject({
      active: true,
      enabled: true,
      running: true,
      suspended: false,
      cookieOwner: 'rabbitmq',
      cookieMode: '400',
      cookieInUse: true,
      state: 'running',
      nodeName: `rabbit@${node}`,
      namedAfterHost: true,
      runningVersion: '3.10.8',
      members,
      runningMembers: members,
      partitions: [],
      partitionHandling: 'pause_minority',
      partitionHandlingPending: false,
      alarms: [],
      serviceQueues: 'quorum',
      quorumQueues: ['notifications.info'],
      replicatedQueues: ['notifications.info'],
      singleQueues: [],
      permitted: ['guest', 'openstack'],
      guestOpen: false,
      bound: 'management',
      listeners: ['0.0.0.0:25672', `${topology.nodes[node].management}:5672`],
      silentPorts: [],
      transportControllers: [...nodeNames],
      transportUsers: ['openstack'],
      transportAccepted: true,
      problems: []
    })
  })

  it('has exactly the facts of its schema', () => {
    expect(strictFacts(rabbitmq).safeParse(knownFrom(solved())).error).toBeUndefined()
  })

  it('has the same cookie on all controllers, shown as twelve digits of a hash', () => {
    const hashes = nodeNames.map((node) => knownFrom(solved(node), node)['cookieHash'])
    expect(new Set(hashes).size).toBe(1)
    expect(hashes[0]).toMatch(/^[0-9a-f]{12}$/)
  })

  it('shows no password', () => {
    expect(sectionOf(solved(), 'rabbitmq.service')).toContain('rabbit://openstack:***@controller1:5672,openstack:***@')
  })
})

describe('RabbitMQ 4 on a controller with the solved lab', () => {
  it.each(nodeNames)('has the expected facts on %s', (node) => {
    expect(knownFrom(recorded('13/solved', node), node)).toMatchObject({
      active: true,
      enabled: true,
      cookieInUse: true,
      state: 'running',
      nodeName: `rabbit@${node}`,
      runningVersion: '4.0.5',
      members,
      runningMembers: members,
      partitions: [],
      partitionHandling: 'pause_minority',
      alarms: [],
      mirroringGone: false,
      policyMisses: false,
      serviceQueues: 'quorum',
      replicatedQueues: ['notifications.info'],
      permitted: ['guest', 'openstack'],
      guestOpen: false,
      bound: 'management',
      transportAccepted: true
    })
  })

  it('has no mirrors for a policy that an upgrade left behind', () => {
    expect(knownFrom(recorded('13/left-behind-policy', 'controller1'), 'controller1')).toMatchObject({
      mirroringGone: true,
      policyMisses: true,
      serviceQueues: 'single'
    })
  })
})

describe('RabbitMQ without a package', () => {
  const without = (text: string, exitCode: number) =>
    observe(withSection(withSection(solved(), 'rabbitmq.package', text, exitCode), 'rabbitmq.process', ''))

  it('is absent if dpkg does not know it, or only its configuration is left', () => {
    expect(without('dpkg-query: no packages found matching rabbitmq-server\n', 1)).toEqual({ kind: 'absent' })
    expect(without('config-files 3.10.8-1.1\n', 0)).toEqual({ kind: 'absent' })
  })

  it('is not absent if a broker is running', () => {
    expect(observe(withSection(solved(), 'rabbitmq.package', 'dpkg-query: no\n', 1))).toMatchObject({ kind: 'known' })
  })
})

describe('a recorded failure of a broker', () => {
  it.each<[string, object]>([
    ['stopped', { active: false, activeState: 'inactive', running: false, state: 'down', bound: 'nothing' }],
    ['frozen', { active: true, suspended: true, state: 'hung', runningMembers: undefined }],
    ['app-stopped', { active: true, state: 'stopped', members, runningMembers: undefined, users: undefined }],
    ['epmd-dead', { active: true, state: 'running', runningMembers: members }],
    ['rejected', { active: true, state: 'rejected', cookieInUse: false, members: undefined }],
    ['cookie-mode', { active: false, activeState: 'activating', cookieMode: '644', problems: ['cookie-mode'] }],
    ['cookie-owner', { active: false, cookieOwner: 'root', state: 'down' }],
    ['paused', { active: true, state: 'paused', members, problems: expect.arrayContaining(['minority']) }],
    ['waiting-for-tables', { activeState: 'activating', state: 'booting', problems: ['waiting-for-tables'] }],
    ['disk-full', { active: false, state: 'down', problems: ['disk-full'] }],
    ['address-unavailable', { active: false, problems: expect.arrayContaining(['address-unavailable']) }],
    ['configuration-broken', { active: false, problems: expect.arrayContaining(['configuration-broken']) }],
    ['port-taken', { active: false, portHolder: 'nc', problems: expect.arrayContaining(['port-taken']) }],
    [
      'waiting-refused',
      { active: false, activeState: 'activating', problems: expect.arrayContaining(['cookie-rejected']) }
    ],
    ['13/app-stopped', { active: true, state: 'stopped', members, runningMembers: undefined, users: undefined }],
    ['13/cookie-mode', { active: false, activeState: 'activating', cookieMode: '644', problems: ['cookie-mode'] }],
    ['13/paused', { active: true, state: 'paused', members, problems: expect.arrayContaining(['minority']) }],
    ['13/address-unavailable', { active: false, problems: expect.arrayContaining(['address-unavailable']) }],
    ['13/configuration-broken', { active: false, problems: expect.arrayContaining(['configuration-broken']) }]
  ])('has its own facts: %s', (situation, facts) => {
    expect(knownFrom(recorded(situation))).toMatchObject(facts)
  })
})

describe('the answer of a broker', () => {
  const said = (change: Readonly<Record<string, unknown>>) => knownFrom(editBroker(solved(), change), 'controller1')

  it('has members that are not running, and partitions', () => {
    expect(said({ running: members.slice(0, 2), partitions: ['rabbit@controller3'] })).toMatchObject({
      runningMembers: members.slice(0, 2),
      partitions: ['rabbit@controller3']
    })
  })

  it.each(['mechanism', 'backend', 'limit'])('says that a right password is refused for the reason «%s»', (barrier) => {
    expect(said({ logins: [[barrier, barrier, barrier]] })).toMatchObject({
      transportAccepted: false,
      loginBarrier: barrier
    })
    expect(said({ logins: [['refused', 'accepted', 'accepted']] })).toMatchObject({ loginBarrier: 'none' })
  })

  it('distinguishes its own alarms from those of other nodes', () => {
    const alarms = [
      { what: 'disk', node: 'rabbit@controller1' },
      { what: 'memory', node: 'rabbit@controller2' }
    ]
    expect(said({ alarms })).toMatchObject({
      alarms: ['disk']
    })
  })

  it('has users without permissions, and a guest that may connect from other machines', () => {
    expect(said({ permissions: [], loopback: [] })).toMatchObject({
      permitted: [],
      unpermitted: ['guest', 'openstack'],
      guestOpen: true
    })
    expect(said({ users: [{ name: 'openstack', tags: [] }], loopback: [] })['guestOpen']).toBe(false)
  })

  it('has no queues, users and policies while it is paused', () => {
    const facts = said({ state: 'paused', running: null, queues: null, users: null, policies: null, alarms: null })
    expect(facts).toMatchObject({ state: 'paused', members })
    for (const fact of ['queues', 'users', 'serviceQueues', 'alarms', 'runningMembers'])
      expect(facts[fact]).toBeUndefined()
  })

  it('may have another partition handling than the file', () => {
    expect(said({ handling: 'ignore' })).toMatchObject({
      partitionHandling: 'ignore',
      filePartitionHandling: 'pause_minority',
      partitionHandlingPending: true
    })
  })

  it('is rejected if it does not fit the schema', () => {
    expect(observe(editBroker(solved(), { members: 'all' }))).toMatchObject(withoutBroker)
    expect(observe(editBroker(solved(), { state: 'fine' }))).toMatchObject(withoutBroker)
    expect(observe(withSection(solved(), 'rabbitmq.broker', ''))).toMatchObject(withoutBroker)
    expect(observe(withSection(solved(), 'rabbitmq.broker', 'Error: {undef, []}\n'))).toMatchObject(withoutBroker)
  })

  it.each([
    ['erl_call: failed to connect to node with address "127.0.0.1:25672"', 1, 'rejected'],
    ['nothing listens on port 25672', 1, 'down'],
    ['Alarm clock', 142, 'hung'],
    ['', 124, 'hung'],
    ['', 137, 'hung']
  ])('«%s» with exit code %d means %s', (text, exitCode, state) => {
    expect(knownFrom(withSection(solved(), 'rabbitmq.broker', `${text}\n`, exitCode), 'controller1')).toMatchObject({
      state
    })
  })
})

describe('the ports of the other controllers', () => {
  const given = (answer: string) =>
    knownFrom(
      edit(solved(), 'rabbitmq.neighbours', (text) =>
        text.replace(/^controller2:25672 .*$/m, `controller2:25672 ${answer}`)
      ),
      'controller1'
    )

  it.each([
    ['no connection within 1 s', 'silentPorts'],
    ['bash: connect: No route to host', 'silentPorts']
  ] as const)('«%s» is one of %s', (answer, fact) => {
    expect(given(answer)[fact]).toEqual(['controller2:25672'])
  })

  it('are not silent if they refuse, or if the name does not resolve', () => {
    expect(given('bash: connect: Connection refused')['silentPorts']).toEqual([])
    expect(given('bash: controller2: Name or service not known')['silentPorts']).toEqual([])
  })

  it('are rejected if one is missing or appears twice', () => {
    const lines = sectionOf(solved(), 'rabbitmq.neighbours').split('\n')
    const asked = (text: string) => observe(withSection(solved(), 'rabbitmq.neighbours', text))
    expect(asked(lines.slice(1).join('\n'))).toMatchObject({ kind: 'unknown' })
    expect(asked([...lines, lines[0]].join('\n'))).toMatchObject({ kind: 'unknown' })
  })
})

describe('a connection to the other controllers', runsProbes, () => {
  it('has a result for each port', async () => {
    const open = await serve('127.0.0.2', 0, () => {})
    const { output } = await printed(rabbitmq.sections.neighbours, { node: 'controller1', topology }, (text) =>
      text
        .replaceAll('controller2', '127.0.0.2')
        .replaceAll('controller3', 'no-such-name.invalid')
        .replaceAll(/([: ])25672/g, `$1${open}`)
    )
    const read = output
      .replaceAll('127.0.0.2', 'controller2')
      .replaceAll('no-such-name.invalid', 'controller3')
      .replaceAll(`:${open}`, ':25672')
    expect(observe(withSection(solved(), 'rabbitmq.neighbours', read))).toMatchObject({
      facts: { silentPorts: [] }
    })
  })
})

describe('a damaged output', () => {
  const whole = solved()

  it('gives no facts if it is incomplete', async () => {
    const end = whole.lastIndexOf(`${nonce} end`)
    await fc.assert(
      fc.property(fc.nat({ max: end - 1 }), (length) => {
        expect(observe(whole.slice(0, length))).toMatchObject({ kind: 'unknown' })
      })
    )
  })

  it('gives no facts of the broker if its answer is incomplete or has other text in it', async () => {
    const said = sectionOf(whole, 'rabbitmq.broker').trim()
    const control = ['\u0000', '\u001b[31m']
    const strange = fc.constantFrom(...control, 'erl_call: ', '错误：', '{', ' rabbit@controller1 ')
    await fc.assert(
      fc.property(fc.nat({ max: said.length - 1 }), strange, (at, text) => {
        expect(observe(withSection(whole, 'rabbitmq.broker', said.slice(0, at)))).toMatchObject(withoutBroker)
        const mixed = observe(withSection(whole, 'rabbitmq.broker', `${said.slice(0, at)}${text}${said.slice(at)}`))
        // A text of the broker may contain anything except control characters.
        if (mixed?.kind === 'known' && mixed.lost === undefined) expect(control).not.toContain(text)
      })
    )
  })

  it('never throws, and never gives a running broker', async () => {
    const noise = fc.oneof(
      fc.uint8Array({ maxLength: 300 }).map((bytes) => Buffer.from(bytes).toString('latin1')),
      fc.constantFrom('', '\n'.repeat(5000), 'x'.repeat(300_000), 'ActiveState=aktiv\n', '启动失败')
    )
    await fc.assert(
      fc.property(
        fc.constantFrom(...Object.keys(rabbitmq.sections)),
        noise,
        fc.nat({ max: 255 }),
        (name, text, code) => {
          const safe = text.replaceAll(nonce, '')
          const observed = observe(withSection(whole, `rabbitmq.${name}`, safe, code))
          if (name === 'broker' && observed?.kind === 'known') expect(observed.facts['state']).not.toBe('running')
          if (name === 'unit' && observed?.kind === 'known') throw new Error('a unit was made of noise')
        }
      ),
      { numRuns: 60 }
    )
  })
})
