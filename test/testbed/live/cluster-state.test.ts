import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { nodeNames } from '../../../src/base/topology.ts'
import { loadMessages } from '../../../src/i18n/locale.ts'
import { drawPicture } from '../../../src/render/picture/picture.ts'
import { measureWidth } from '../../../src/render/terminal/cells.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import type { LiveEvent } from '../../../src/testbed/live/change.ts'
import { type KnownState, listHolders, readClusterState } from '../../../src/testbed/live/cluster-state.ts'
import { describeState, listStatements } from '../../../src/testbed/live/cluster-words.ts'
import { listEventsBetween } from '../../../src/testbed/live/live-events.ts'
import { keepEarlierAnswers, type LiveNode, type LiveState, noLiveState } from '../../../src/testbed/live/live-state.ts'
import { receiveSample } from '../../../src/testbed/live/receive.ts'
import { balancerText, clusterText, sampleFor } from '../../probes/live/recorded.ts'
import { listViolations } from '../../render/picture/invariants.ts'
import { answering, failedFencing, liveStateOf, now, ofGalera, oneVote, silent, twoVotes } from './clusters.ts'

const en = { locale: 'en', messages: await loadMessages('en') } as const
const zh = { locale: 'zh-CN', messages: await loadMessages('zh-CN') } as const

const stateOf = (liveState: LiveState, known?: KnownState) => {
  const state = readClusterState(liveState, known)
  if (state === undefined) throw new Error('there is no picture')
  return state
}
const sentenceOf = (liveState: LiveState, known?: KnownState) => describeState(stateOf(liveState, known), en).text
const votesOf = (liveState: LiveState) =>
  stateOf(liveState).picture.nodes.map(({ vote }) => vote && `${vote.votes}/${vote.expected} ${vote.verdict}`)
const drawn = (liveState: LiveState, known?: KnownState, spoken = false) =>
  drawPicture(
    stateOf(liveState, known).picture,
    { columns: 120 },
    en.messages,
    createPaint(false, false, { spoken })
  ).join('\n')

const majority = (parts = {}, vip = false) => ({
  controller2: answering('controller2', { ...twoVotes, ...parts }, { vip }),
  controller3: answering('controller3', { ...twoVotes, ...parts })
})

const { text: failedText } = failedFencing['pacemaker.cluster']
const pendingFencing = {
  'pacemaker.cluster': { text: failedText.replaceAll(/<fence_event[^>]*status="failed"[^>]*>/g, '') }
}

const bmcEvent = (at: number): LiveEvent => ({
  at,
  nodes: ['controller1'],
  change: { kind: 'fenced', controller: 'controller1', action: 'ForceOff', by: 'controller2', outcome: 'done' }
})

describe('the picture of a real cluster', () => {
  it('has one side, the holder of the VIP, the writer and all services while all is well', () => {
    const services = { pacemaker: 'runs', galera: 'runs', rabbitmq: 'runs', memcached: 'runs' }
    expect(stateOf(liveStateOf()).picture).toMatchObject({
      sides: [[1, 2, 3]],
      vip: 'held',
      nodes: [{ holdsVip: true, services: { ...services, galera: 'writes' } }, { services }, { services }]
    })
  })

  it("lists Pacemaker's resources, but neither the VIP nor the fence devices", () => {
    const names = stateOf(liveStateOf()).picture.nodes.flatMap(({ resources = [] }) => resources)
    expect(names).toContain('volume')
    expect(names.filter((name) => /vip|fence/.test(name))).toEqual([])
  })

  it('never calls one vote of three quorum, although Corosync prints that for a moment', () => {
    const { text } = oneVote['corosync.quorum']
    const inChange = { 'corosync.quorum': { text: text.replace(/(Quorate: +)No/, '$1Yes') } }
    expect(votesOf(liveStateOf({ controller3: answering('controller3', inChange) }))[2]).toBe('1/3 behind')
  })

  it('has the votes that a cluster of two expects', () => {
    const text = twoVotes['corosync.quorum'].text.replace(/(Expected votes: +)3/, '$12')
    const liveState = liveStateOf({
      ...majority({ 'corosync.quorum': { text } }),
      controller1: answering('controller1', {}, { without: ['corosync', 'pacemakerd', 'pacemaker-based'] })
    })
    expect(votesOf(liveState)).toEqual([undefined, '2/2 quorum', '2/2 quorum'])
  })

  it('exists although one controller runs no daemon that could be asked', () => {
    const without = ['chronyd', 'mariadbd', 'beam.smp', 'corosync', 'pacemakerd', 'pacemaker-based', 'haproxy'] as const
    const controller1 = { ...answering('controller1', {}, { without }), askedAt: new Map() }
    expect(stateOf(liveStateOf({ controller1, ...majority() })).picture.sides).toEqual([[2, 3]])
  })

  it('shows members that still count a lost controller as unaware', () =>
    expect(votesOf(liveStateOf({ controller1: silent('controller1', 'stopped') }))).toEqual([
      undefined,
      '3/3 behind',
      '3/3 behind'
    ]))

  it('does not say that users get answers while no controller holds the VIP', () => {
    const liveState = liveStateOf({ controller1: answering('controller1', {}, { vip: false }) })
    expect(stateOf(liveState, { hasVip: true, areUsersServed: true }).picture).toMatchObject({
      users: 'unknown',
      vip: 'unknown'
    })
  })

  it('shows a controller that has just booted as joining, and as cut off only after a minute alone', () => {
    const sample = sampleFor('controller1', oneVote, { vip: false, bootedAt: 3_800_000, startedAt: 3_800_100 })
    const arrival = { asked: now, now, isOverloaded: false, askedAt: new Map([['corosync.quorum', now]]) }
    const controller1 = receiveSample('controller1', silent('controller1', 'running'), sample, arrival)
    const pictureAt = (at: number) => stateOf({ ...liveStateOf({ controller1, ...majority() }), at }).picture
    expect(pictureAt(now + 1000)).toMatchObject({ sides: [[2, 3]], nodes: [{ state: 'joining' }, {}, {}] })
    expect(pictureAt(now + 61_000).sides).toEqual([[1], [2, 3]])
  })

  it('takes the writer from the HAProxy of the holder', () => {
    const failedOver = { 'haproxy.servers': { text: balancerText('state.db-active-stopped') } }
    expect(stateOf(liveStateOf({ controller1: answering('controller1', failedOver) })).writers).toEqual(['controller2'])
    expect(stateOf(liveStateOf({ controller2: answering('controller2', failedOver) })).writers).toEqual(['controller1'])
  })

  it('does not exist before the first answers, or before there is a cluster', () => {
    const alone = (node: (typeof nodeNames)[number]) => ofGalera(node, 'wsrep-off.controller3')
    const unreplicated = (node: (typeof nodeNames)[number]) =>
      answering(
        node,
        { 'galera.status': { text: 'version\t11\nwsrep_on\tOFF\nwsrep_sst_method\trsync\n' } },
        { without: ['corosync', 'pacemakerd', 'pacemaker-based'] }
      )
    expect(readClusterState(noLiveState)).toBeUndefined()
    expect(
      readClusterState({ ...liveStateOf(), nodes: { ...noLiveState.nodes, controller1: alone('controller1') } })
    ).toBeUndefined()
    expect(
      readClusterState(liveStateOf(Object.fromEntries(nodeNames.map((node) => [node, unreplicated(node)]))))
    ).toBeUndefined()
  })

  it('has the votes of Galera until Corosync is set up', () => {
    const liveState = liveStateOf({
      controller1: ofGalera('controller1', 'node3-stopped.controller1'),
      controller2: ofGalera('controller2', 'node3-stopped.controller1'),
      controller3: ofGalera('controller3', 'partition-minority.controller3')
    })
    expect(stateOf(liveState).picture.sides).toEqual([[1, 2], [3]])
    expect(sentenceOf(liveState)).toBe(
      'controller1 and controller2 count 2 members in Galera, which is quorum. controller3 counts 1 member in Galera, which is no quorum.'
    )
  })

  it("ignores the cluster of one node that Debian's package of Corosync starts", () => {
    const parts = {
      'corosync.quorum': clusterText('corosync', 'debian-default-conf', 'controller3', 'quorumtool'),
      'pacemaker.cluster': clusterText('pacemaker', 'debian-default-conf', 'controller3', 'crm_mon')
    }
    const liveState = liveStateOf(Object.fromEntries(nodeNames.map((node) => [node, answering(node, parts)])))
    expect(stateOf(liveState).votingSystem).toBe('galera')
  })

  it('says that the majority waits until the lost controller is switched off', () => {
    const liveState = liveStateOf({ controller1: answering('controller1', oneVote), ...majority(pendingFencing) })
    expect(sentenceOf(liveState)).toMatch(
      /^controller2 and controller3 count 2 of 3 votes. They wait until a BMC confirms that controller1 is off./
    )
    expect(describeState(stateOf(liveState), en).evidence).toMatchObject({
      node: 2,
      line: expect.stringContaining('UNCLEAN')
    })
  })

  it('says why nothing moves after a failed fencing', () =>
    expect(
      sentenceOf(liveStateOf({ controller1: silent('controller1', 'frozen'), ...majority(failedFencing) }))
    ).toMatch(/^Fencing controller1 has failed/))

  it('shows two holders of the VIP, also if one of them hangs', () => {
    for (const controller1 of [answering('controller1', oneVote), silent('controller1', 'frozen')])
      expect(drawn(liveStateOf({ controller1, ...majority({}, true) }))).toContain('2 CONTROLLERS HOLD THE VIP')
  })

  it('shows a second holder only once the first holder has confirmed the VIP since', () => {
    const holdersWith = (asked: number) =>
      listHolders(
        stateOf(
          liveStateOf({
            controller1: { ...answering('controller1'), times: { asked, vipSince: now - 60_000 } } as LiveNode,
            controller2: {
              ...answering('controller2', {}, { vip: true }),
              times: { asked: now - 50, vipSince: now }
            } as LiveNode
          })
        )
      )
    expect([holdersWith(now - 900), holdersWith(now + 1)]).toEqual([['controller2'], ['controller1', 'controller2']])
  })

  it('gives the VIP to no controller that is off or boots', () => {
    for (const machine of ['stopped', 'running'] as const)
      expect(
        listHolders(stateOf(liveStateOf({ controller1: silent('controller1', machine), ...majority({}, true) })))
      ).toEqual(['controller2'])
  })

  it('shows no fault while the controllers are frozen for a snapshot', () => {
    const saving = nodeNames.map((node) => [node, { ...silent(node, 'frozen'), isSaving: true }])
    expect(drawn(liveStateOf(Object.fromEntries(saving)))).toBe(drawn(liveStateOf()))
  })

  it('keeps the last vote of a Corosync that answers late', () => {
    const sample = sampleFor('controller1', { 'corosync.quorum': { text: '', exitCode: 124 } })
    const late = {
      ...answering('controller1'),
      sample,
      steadySample: keepEarlierAnswers(sampleFor('controller1'), sample)
    }
    expect(drawn(liveStateOf({ controller1: late }))).toBe(drawn(liveStateOf()))
  })

  it('names a hung service first', () =>
    expect(sentenceOf(liveStateOf({ controller2: answering('controller2', {}, { halted: ['beam.smp'] }) }))).toMatch(
      /^On controller2, RabbitMQ hangs/
    ))

  it('fits a narrow pane, and keeps the invariants, in any mixture of answers', () => {
    const choicesOf = (node: (typeof nodeNames)[number]) =>
      fc.constantFrom(
        answering(node),
        answering(node, twoVotes, { vip: true }),
        answering(node, { ...twoVotes, ...failedFencing }),
        answering(node, oneVote),
        answering(node, {}, { halted: ['corosync'] }),
        answering(node, {}, { without: ['corosync', 'mariadbd'] }),
        silent(node, 'stopped'),
        silent(node, 'frozen'),
        silent(node, 'running')
      )
    const nodes = fc.record({
      controller1: choicesOf('controller1'),
      controller2: choicesOf('controller2'),
      controller3: choicesOf('controller3')
    })
    return fc.assert(
      fc.property(nodes, fc.constantFrom(en, zh), (chosen, language) => {
        const state = stateOf(liveStateOf(chosen), { votingSystem: 'corosync' })
        const sentences = listStatements(state, en).map(({ text }) => text)
        const truth = { votes: { needed: 2, expected: 3 }, mayBeCut: true }
        expect(listViolations(state.picture, sentences.join(' '), truth)).toEqual([])
        for (const row of drawPicture(state.picture, { columns: 37 }, language.messages, createPaint(false, true)))
          expect(measureWidth(row)).toBeLessThanOrEqual(37)
        expect(describeState(state, language).text).not.toMatch(/^$|undefined/)
      })
    )
  })
})

describe('a controller that is off', () => {
  const off = { controller1: silent('controller1', 'stopped'), ...majority(pendingFencing) }

  it('was fenced if the BMC has switched it off for Pacemaker', () =>
    expect(sentenceOf(liveStateOf(off, [bmcEvent(now - 500)]))).toMatch(/^The BMC confirms that controller1 is off/))

  it('was not fenced if it has booted since the action of the BMC', () => {
    const booted: LiveEvent = { at: now - 60_000, nodes: ['controller1'], change: { kind: 'booted' } }
    expect(stateOf(liveStateOf(off, [bmcEvent(now - 70_000), booted])).fenced).toEqual([])
  })

  it('was not fenced if it reboots in an experiment', () => {
    const before = liveStateOf()
    const shutdown = {
      at: new Date(now).toISOString(),
      controller: 'controller1',
      action: 'GracefulShutdown',
      by: 'controller2',
      outcome: 'done',
      durationMs: 1
    } as const
    const after = {
      ...liveStateOf({ controller1: silent('controller1', 'stopped'), ...majority() }),
      fencing: [shutdown]
    }
    expect(sentenceOf({ ...after, events: listEventsBetween(before, after) })).toMatch(/^controller1 is off/)
  })
})
