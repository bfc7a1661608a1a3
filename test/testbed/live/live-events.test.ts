import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { type NodeName, nodeNames } from '../../../src/base/topology.ts'
import type { Phrase } from '../../../src/probes/live/live-system.ts'
import type { Sample } from '../../../src/probes/live/sample.ts'
import type { SystemId } from '../../../src/probes/live/systems.ts'
import type { Change, LiveEvent } from '../../../src/testbed/live/change.ts'
import { appendEvents, listEventsBetween, maxEvents } from '../../../src/testbed/live/live-events.ts'
import { type LiveNode, type LiveState, makeFingerprint, noLiveState } from '../../../src/testbed/live/live-state.ts'
import { brokerText, clusterText, galeraText, sampleFor, timeText } from '../../probes/live/recorded.ts'

/** `at`: when Pacemaker was asked last. */
const answering = (sample: Sample, at = 1): LiveNode => ({
  kind: 'answering',
  sample,
  askedAt: new Map([['pacemaker.cluster', at]])
})

const report = (system: SystemId, phrase: Phrase): Change => ({ kind: 'report', system, phrase })

const liveStateOf = (nodes: Partial<Record<NodeName, LiveNode>>, at = 1000): LiveState => ({
  ...noLiveState,
  at,
  nodes: {
    controller1: answering(sampleFor('controller1')),
    controller2: answering(sampleFor('controller2')),
    controller3: answering(sampleFor('controller3')),
    ...nodes
  }
})

const solved = liveStateOf({})

/** The events when some nodes leave the solved state. */
const changes = (nodes: Partial<Record<NodeName, LiveNode>>, before = solved): readonly Omit<LiveEvent, 'at'>[] =>
  listEventsBetween(before, liveStateOf(nodes, 2000)).map(({ nodes: about, change }) => ({ nodes: about, change }))

const silent = (name: NodeName, machine?: 'stopped' | 'frozen' | 'running'): LiveNode => ({
  kind: 'silent',
  since: 1500,
  machine,
  sample: sampleFor(name)
})

describe('what changed between two looks', () => {
  it('is nothing where nothing did, and nothing at the first look', () => {
    expect(listEventsBetween(solved, liveStateOf({}, 2000))).toEqual([])
    expect(listEventsBetween(noLiveState, solved)).toEqual([])
  })

  it('is the size, the component and the state of Galera', () => {
    const galera = { text: galeraText('partition-minority.controller3') }
    expect(changes({ controller3: answering(sampleFor('controller3', { 'galera.status': galera })) })).toEqual([
      { nodes: ['controller3'], change: report('galera', { key: 'status', status: 'non-Primary' }) },
      { nodes: ['controller3'], change: report('galera', { key: 'size', from: 3, to: 1 }) },
      { nodes: ['controller3'], change: report('galera', { key: 'state', state: 'Initialized' }) }
    ])
  })

  it('is quorum and votes', () => {
    const quorum = clusterText('corosync', 'no-quorum-stop', 'controller1', 'quorumtool')
    expect(changes({ controller1: answering(sampleFor('controller1', { 'corosync.quorum': quorum })) })).toEqual([
      { nodes: ['controller1'], change: report('corosync', { key: 'quorumLost' }) },
      { nodes: ['controller1'], change: report('corosync', { key: 'votes', from: 3, to: 1, expected: 3 }) }
    ])
  })

  it('is a network of the cluster', () => {
    const rings = clusterText('corosync', 'two-links-link0-cut', 'controller1', 'cfgtool')
    const node = answering(sampleFor('controller1', { 'corosync.links': rings }, { cut: ['eth0'] }))
    expect(changes({ controller1: node })).toEqual([
      { nodes: ['controller1'], change: { kind: 'link', network: 'management', state: 'cut' } },
      { nodes: ['controller1'], change: report('corosync', { key: 'link', link: 0, reached: 2, of: 3 }) }
    ])
  })

  it('is services that stop or are halted together, and one that is another process', () => {
    const node = answering(sampleFor('controller2', {}, { without: ['memcached', 'mariadbd'], halted: ['corosync'] }))
    expect(changes({ controller2: node })).toEqual([
      { nodes: ['controller2'], change: { kind: 'services', state: 'stopped', services: ['memcached', 'galera'] } },
      { nodes: ['controller2'], change: { kind: 'services', state: 'suspended', services: ['corosync'] } }
    ])
    const restarted = changes({ controller2: answering(sampleFor('controller2', {}, { startedAt: 9_000_000 })) })
    expect(restarted).toMatchObject([{ change: { kind: 'services', state: 'restarted' } }])
  })

  it('is a daemon that hangs', () => {
    const node = answering(sampleFor('controller2', { 'galera.status': { text: '', exitCode: 124 } }))
    expect(changes({ controller2: node })).toEqual([
      { nodes: ['controller2'], change: { kind: 'daemon', service: 'galera', answers: false } }
    ])
  })

  it('is the state of brokers, and how many run', () => {
    const paused = answering(
      sampleFor('controller3', { 'rabbitmq.broker': { text: brokerText('paused', 'controller3') } })
    )
    const two = brokerText('solved', 'controller1').replace(/("running":\[[^\]]*),"rabbit@controller3"/, '$1')
    const left = answering(sampleFor('controller1', { 'rabbitmq.broker': { text: two } }))
    expect(changes({ controller3: paused, controller1: left })).toEqual([
      { nodes: ['controller1'], change: report('rabbitmq', { key: 'nodes', from: 3, to: 2 }) },
      { nodes: ['controller3'], change: report('rabbitmq', { key: 'became', state: 'paused' }) }
    ])
  })

  it('is whom the clock follows', () => {
    const node = answering(sampleFor('controller1', { 'chrony.tracking': { text: timeText.ownClock } }))
    expect(changes({ controller1: node })).toEqual([
      { nodes: ['controller1'], change: report('chrony', { key: 'follows', state: 'own-clock' }) }
    ])
  })

  it('is a silent controller, with the reason where the engine gives one', () => {
    expect(changes({ controller2: silent('controller2') })).toEqual([
      { nodes: ['controller2'], change: { kind: 'answers', answers: false } }
    ])
    expect(changes({ controller2: silent('controller2', 'frozen') })).toEqual([
      { nodes: ['controller2'], change: { kind: 'power', state: 'frozen' } }
    ])
    expect(
      changes({ controller2: silent('controller2', 'running') }, liveStateOf({ controller2: silent('controller2') }))
    ).toEqual([])
  })

  it('is a controller that answers again, or has booted meanwhile', () => {
    const before = liveStateOf({ controller2: silent('controller2', 'frozen') })
    expect(changes({}, before)).toEqual([{ nodes: ['controller2'], change: { kind: 'answers', answers: true } }])
    const booted = answering(sampleFor('controller2', {}, { bootedAt: 8_000_000, without: ['mariadbd'] }))
    expect(changes({ controller2: booted }, before)).toEqual([{ nodes: ['controller2'], change: { kind: 'booted' } }])
  })

  it('is the virtual address, once, however it moves', () => {
    const gone = answering(sampleFor('controller1', {}, { vip: false }))
    const there = answering(sampleFor('controller2', {}, { vip: true }))
    const vip = (from: readonly NodeName[], to: readonly NodeName[]): Change => ({ kind: 'vip', from, to })
    expect(changes({ controller1: gone, controller2: there })).toEqual([
      { nodes: ['controller2'], change: vip(['controller1'], ['controller2']) }
    ])
    expect(changes({ controller1: gone })).toEqual([{ nodes: ['controller1'], change: vip(['controller1'], []) }])
    expect(changes({ controller2: there })).toMatchObject([
      { change: vip(['controller1'], ['controller1', 'controller2']) }
    ])
    // A controller that falls silent has it until another one does.
    const fallen = liveStateOf({ controller1: silent('controller1', 'stopped') })
    expect(listEventsBetween(solved, fallen).map(({ change }) => change.kind)).toEqual(['power'])
    expect(changes({ controller1: silent('controller1', 'stopped'), controller2: there }, fallen)).toEqual([
      { nodes: ['controller2'], change: vip(['controller1'], ['controller2']) }
    ])
  })

  it('is what the newest word of a quorate member says of members and resources, once', () => {
    const standby = sampleFor('controller2', {
      'pacemaker.cluster': clusterText('pacemaker', 'standby', 'controller1', 'crm_mon')
    })
    const before = liveStateOf({
      controller1: answering(
        sampleFor('controller1', {
          'pacemaker.cluster': clusterText('pacemaker', 'healthy-fencing', 'controller1', 'crm_mon')
        })
      )
    })
    const seen = changes({ controller2: answering(standby, 2) }, before)
    expect(seen).toContainEqual({
      nodes: expect.anything(),
      change: {
        ...report('pacemaker', { key: 'memberBecame', name: [expect.any(String)], state: 'standby' }),
        namesNodes: true
      }
    })
    expect(new Set(seen.map(({ change }) => JSON.stringify(change))).size).toBe(seen.length)
    const minority = sampleFor('controller1', {
      'pacemaker.cluster': clusterText('pacemaker', 'no-quorum-stop', 'controller1', 'crm_mon')
    })
    expect(changes({ controller1: answering(minority, 9) })).toEqual([])
  })

  it('is no fencing where the BMC has shut a controller down in order, and has started it again', () => {
    const action = {
      at: '2026-11-22T10:00:00.000Z',
      controller: 'controller3',
      by: 'controller1',
      durationMs: 9
    } as const
    const fencing = (['GracefulShutdown', 'On', 'On'] as const).map((type) => ({
      ...action,
      action: type,
      outcome: 'done' as const
    }))
    const eventsOf = (count: number) =>
      listEventsBetween(solved, { ...liveStateOf({}, 2000), fencing: fencing.slice(0, count) })
    expect([eventsOf(2).length, eventsOf(3).length]).toEqual([0, 1])
  })

  it('is what the virtual BMC did since, with its own time', () => {
    const action = { at: '2026-11-22T10:00:00.000Z', controller: 'controller3', durationMs: 900 } as const
    const off = { ...action, action: 'ForceOff', by: 'controller1', outcome: 'done' } as const
    const on = { ...off, at: '2026-11-22T10:00:02.000Z', action: 'On' } as const
    const after = { ...liveStateOf({}, 2000), fencing: [off, on] }
    expect(listEventsBetween({ ...solved, fencing: [off] }, after)).toEqual([
      {
        at: Date.parse(on.at),
        nodes: ['controller3'],
        change: { kind: 'fenced', controller: 'controller3', action: 'On', by: 'controller1', outcome: 'done' }
      }
    ])
    expect(listEventsBetween(noLiveState, after)).toEqual([])
    expect(listEventsBetween({ ...solved, fencing: [] }, after)).toHaveLength(2)
  })
})

describe('the events that are kept', () => {
  const quorum = (node: NodeName, at: number, quorate = false): LiveEvent => ({
    at,
    nodes: [node],
    change: report('corosync', { key: quorate ? 'quorumRegained' : 'quorumLost' })
  })

  it('are one where several controllers say the same thing at about the same time', () => {
    const events = appendEvents([quorum('controller3', 1000)], [quorum('controller1', 3000)])
    expect(events).toEqual([
      { at: 1000, nodes: ['controller1', 'controller3'], change: report('corosync', { key: 'quorumLost' }) }
    ])
  })

  it('are several where it happens again, where something else happens, and later', () => {
    expect(appendEvents([quorum('controller3', 1000)], [quorum('controller3', 2000)])).toHaveLength(2)
    expect(appendEvents([quorum('controller3', 1000)], [quorum('controller1', 2000, true)])).toHaveLength(2)
    expect(appendEvents([quorum('controller3', 1000)], [quorum('controller1', 9000)])).toHaveLength(2)
  })

  it('are several for two controllers that were off one after the other', () => {
    const off = (name: NodeName, at: number): LiveEvent => ({
      at,
      nodes: [name],
      change: { kind: 'power', state: 'stopped' }
    })
    const booted: LiveEvent = { at: 2000, nodes: ['controller1'], change: { kind: 'booted' } }
    const events = [off('controller1', 1000), booted, off('controller3', 5000)]
    expect(appendEvents([], events)).toEqual(events)
  })

  it('do not say that a machine is silent beside why it is', () => {
    const silent: LiveEvent = {
      at: 1000,
      nodes: ['controller1', 'controller2'],
      change: { kind: 'answers', answers: false }
    }
    const frozen: LiveEvent = { at: 2000, nodes: ['controller1'], change: { kind: 'power', state: 'frozen' } }
    expect(appendEvents([silent], [frozen])).toEqual([{ ...silent, nodes: ['controller2'] }, frozen])
    expect(appendEvents([silent], [{ ...frozen, nodes: silent.nodes }])).toHaveLength(1)
    expect(appendEvents([silent], [{ ...frozen, at: 9000 }])).toHaveLength(2)
  })

  it('leave out a silence that is over soon, of a machine as of a daemon', () => {
    const event = (at: number, nodes: readonly NodeName[], change: Change): LiveEvent => ({ at, nodes, change })
    const silence = (answers: boolean): Change => ({ kind: 'answers', answers })
    const hang = (answers: boolean): Change => ({ kind: 'daemon', service: 'galera', answers })
    for (const change of [silence, hang]) {
      const both = event(1000, ['controller1', 'controller3'], change(false))
      expect(appendEvents([both], [event(2000, ['controller1'], change(true))])).toEqual([
        { ...both, nodes: ['controller3'] }
      ])
      expect(appendEvents([both], [event(2000, both.nodes, change(true))])).toEqual([])
      expect(appendEvents([both], [event(60_000, both.nodes, change(true))])).toHaveLength(2)
    }
  })

  it('say that a snapshot is saved, and not that the machine answers again', () => {
    const saving: LiveEvent = { at: 1000, nodes: ['controller1'], change: { kind: 'saving' } }
    const back: LiveEvent = { at: 30_000, nodes: ['controller1'], change: { kind: 'answers', answers: true } }
    expect(appendEvents([{ ...back, at: 500, change: { kind: 'answers', answers: false } }], [saving])).toEqual([
      saving
    ])
    expect(appendEvents([saving], [back])).toEqual([saving])
    const lost: LiveEvent = { ...back, at: 60_000, change: { kind: 'answers', answers: false } }
    expect(appendEvents([saving, lost], [{ ...back, at: 120_000 }])).toHaveLength(3)
  })

  it('are the newest, and not too many', async () => {
    await fc.assert(
      fc.property(fc.array(fc.tuple(fc.constantFrom(...nodeNames), fc.boolean()), { maxLength: 200 }), (all) => {
        let events: readonly LiveEvent[] = []
        for (const [index, [node, quorate]] of all.entries()) {
          events = appendEvents(events, [quorum(node, index * 5000, quorate)])
        }
        expect(events.length).toBeLessThanOrEqual(maxEvents)
        expect(events.toSorted((a, b) => a.at - b.at)).toEqual(events)
      })
    )
  })
})

describe('the fingerprint of the cluster', () => {
  it('is the same where nothing changed but the time, and another one after a change', () => {
    expect(makeFingerprint(liveStateOf({}, 5000))).toBe(makeFingerprint(solved))
    const others = [
      liveStateOf({ controller2: silent('controller2') }),
      liveStateOf({ controller2: silent('controller2', 'stopped') }),
      liveStateOf({ controller2: answering(sampleFor('controller2', {}, { without: ['memcached'] })) }),
      liveStateOf({
        controller2: answering(sampleFor('controller2', { 'chrony.tracking': { text: timeText.ownClock } }))
      }),
      {
        ...solved,
        fencing: [
          {
            at: '2026-11-22T10:00:00.000Z',
            controller: 'controller3',
            action: 'On',
            by: 'x',
            outcome: 'done',
            durationMs: 1
          }
        ]
      } as const
    ].map(makeFingerprint)
    expect(new Set([...others, makeFingerprint(solved)]).size).toBe(others.length + 1)
  })
})
