import { describe, expect, it } from 'vitest'
import type { Policy, Queue } from '../../../../src/probes/systems/rabbitmq/broker.ts'
import {
  classifyMirroring,
  classifyServiceQueues,
  findServicePolicy,
  listDroppingQueues,
  readQueues
} from '../../../../src/probes/systems/rabbitmq/queues.ts'

const all = ['rabbit@controller1', 'rabbit@controller2', 'rabbit@controller3']
const [one = '', two = ''] = all

const queue = (name: string, changes: Partial<Queue> = {}): Queue => ({
  vhost: '/',
  name,
  kind: 'rabbit_classic_queue',
  durable: true,
  exclusive: false,
  leader: one,
  members: [one],
  synchronised: [one],
  ...changes
})
const quorum = (name: string, members: string[], leader = one): Queue =>
  queue(name, { kind: 'rabbit_quorum_queue', members, synchronised: members, leader })

const policy = (changes: Partial<Policy> = {}): Policy => ({
  vhost: '/',
  name: 'ha',
  pattern: '^(?!amq\\.).*',
  to: 'all',
  priority: 0,
  definition: '{"ha-mode":"all"}',
  ...changes
})

describe('queues', () => {
  it('are replicated with a synchronised mirror or a replica on every node', () => {
    const found = readQueues([queue('mirrored', { members: all, synchronised: all }), quorum('quorum', all)], all)
    expect(found).toMatchObject({
      queues: ['mirrored', 'quorum'],
      quorumQueues: ['quorum'],
      replicatedQueues: ['mirrored', 'quorum'],
      singleQueues: [],
      unsynchronisedQueues: [],
      incompleteQueues: [],
      leaders: [`mirrored on ${one}`, `quorum on ${one}`]
    })
  })

  it('on one node are single', () => {
    expect(readQueues([queue('plain')], all)).toMatchObject({ singleQueues: ['plain'], replicatedQueues: [] })
  })

  it('that an experiment has left behind are neither single nor incomplete', () => {
    const left = [queue('quorate.plain'), quorum('quorate.majority.controller1', [one, two])]
    expect(readQueues(left, all)).toMatchObject({ singleQueues: [], incompleteQueues: [] })
  })

  it('are not replicated with an unsynchronised mirror', () => {
    expect(readQueues([queue('late', { members: all, synchronised: [one, two] })], all)).toMatchObject({
      replicatedQueues: [],
      unsynchronisedQueues: ['late'],
      singleQueues: []
    })
  })

  it('are not replicated with mirrors on two of three nodes', () => {
    expect(readQueues([queue('two', { members: [one, two], synchronised: [one, two] })], all)).toMatchObject({
      replicatedQueues: [],
      unsynchronisedQueues: []
    })
  })

  it('may lack a replica', () => {
    const two_of_three = quorum('lacking', [one, two])
    expect(readQueues([two_of_three], all)).toMatchObject({ incompleteQueues: ['lacking'], replicatedQueues: [] })
  })

  it('need no copy if they are not durable, or exclusive', () => {
    const found = readQueues([queue('fanout', { durable: false }), queue('reply', { exclusive: true })], all)
    expect(found).toMatchObject({ queues: [], singleQueues: [] })
  })

  it('are never replicated in a cluster of one node', () => {
    expect(readQueues([quorum('alone', [one])], [one]).replicatedQueues).toEqual([])
  })
})

describe("the policy for the services' queues", () => {
  it('is the matching one in / with the highest priority', () => {
    const names = (policies: readonly Policy[]) => findServicePolicy(policies)?.name
    expect(names([policy()])).toBe('ha')
    expect(names([policy(), policy({ name: 'over', priority: 2 })])).toBe('over')
    expect(names([policy({ pattern: '^(?!(amq\\.)|(.*_fanout_)|(reply_)).*' })])).toBe('ha')
    expect(names([policy({ pattern: '^amq\\.' })])).toBeUndefined()
    expect(names([policy({ vhost: '/nova' })])).toBeUndefined()
    expect(names([policy({ to: 'exchanges' })])).toBeUndefined()
    expect(names([policy({ pattern: '^[' })])).toBeUndefined()
  })

  it.each([
    ['{"ha-mode":"all","ha-sync-mode":"automatic"}', 'synchronised'],
    ['{"ha-mode":"all"}', 'empty'],
    ['{"ha-mode":"all","ha-sync-mode":"manual"}', 'empty'],
    ['{"ha-mode":"exactly","ha-params":2,"ha-sync-mode":"automatic"}', 'synchronised'],
    ['{"ha-mode":"exactly","ha-params":1,"ha-sync-mode":"automatic"}', 'none'],
    ['{"ha-mode":"nodes","ha-params":["rabbit@a","rabbit@b"]}', 'empty'],
    ['{"max-length":10}', 'none'],
    ['{"ha-mode":', 'none'],
    ['null', 'none']
  ])('%s gives classic queues these mirrors: %s', (definition, mirrors) => {
    expect(classifyMirroring(policy({ definition }))).toBe(mirrors)
  })

  it('only matters if the services do not ask for quorum queues', () => {
    const nothing = { quorum: false, mirrors: false }
    expect(classifyServiceQueues({ ...nothing, quorum: true }, 'none')).toBe('quorum')
    expect(classifyServiceQueues({ quorum: true, mirrors: true }, 'synchronised')).toBe('contradictory')
    expect(classifyServiceQueues({ ...nothing, mirrors: true }, 'none')).toBe('single')
    expect(classifyServiceQueues(nothing, 'synchronised')).toBe('mirrored')
    expect(classifyServiceQueues(nothing, 'empty')).toBe('late-mirrors')
    expect(classifyServiceQueues(nothing, 'none')).toBe('single')
  })
})

describe('a policy', () => {
  const drops = (definition: object, more: object = {}) => {
    const policy = { vhost: '/', name: 'p', pattern: '.', to: 'queues', priority: 0, ...more }
    return listDroppingQueues([quorum('kept', all)], [{ ...policy, definition: JSON.stringify(definition) }]).length > 0
  }

  it.each([{ expires: 86_400_000 }, { 'message-ttl': 1000 }, { 'max-length': 0 }, { 'max-length-bytes': 1000 }])(
    'drops confirmed messages with %j',
    (definition) => expect(drops(definition)).toBe(true)
  )

  it.each([{}, { 'message-ttl': 600_000 }, { 'max-length': 10, overflow: 'reject-publish' }])(
    'keeps confirmed messages with %j',
    (definition) => expect(drops(definition)).toBe(false)
  )

  it.each([{ pattern: '^reply_' }, { vhost: 'other' }, { to: 'classic_queues' }])(
    'leaves a quorum queue alone if it has %j',
    (more) => expect(drops({ expires: 1000 }, more)).toBe(false)
  )
})
