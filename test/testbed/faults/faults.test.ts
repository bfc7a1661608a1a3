import { describe, expect, it } from 'vitest'
import { loadMessages } from '../../../src/i18n/locale.ts'
import { findVictim, listFaults, parseFaultOrder } from '../../../src/testbed/faults/menu.ts'
import { addMoment, describeMoment, type Moment, worksAsBefore } from '../../../src/testbed/faults/moments.ts'
import { type ClusterState, readClusterState } from '../../../src/testbed/live/cluster-state.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'
import { answering, liveStateOf, ofGalera, oneVote, twoVotes } from '../live/clusters.ts'

const en = { locale: 'en', messages: await loadMessages('en') } as const
const course = await loadSharedCourse('labs')
const faults = listFaults(course, en)

const stateOf = (...nodes: Parameters<typeof liveStateOf>) =>
  readClusterState(liveStateOf(...nodes), { hasVip: true }) as ClusterState

const healthy = stateOf()
const cut = (vip: 'controller1' | 'controller2' | undefined) =>
  stateOf({
    controller1: answering('controller1', oneVote, { vip: vip === 'controller1' }),
    controller2: answering('controller2', twoVotes, { vip: vip === 'controller2' }),
    controller3: answering('controller3', twoVotes)
  })

const record = (...states: readonly ClusterState[]) =>
  states.reduce<readonly Moment[]>(
    (moments, state, at) => addMoment(moments, { at, state }, en),
    [{ at: 0, state: healthy, action: { title: 'Cut a controller off', victim: 'controller1' } }]
  )

describe('the menu of faults', () => {
  it('offers no fault of a service that is not installed', () => {
    const liveState = liveStateOf({
      controller1: ofGalera('controller1'),
      controller2: ofGalera('controller2'),
      controller3: ofGalera('controller3')
    })
    const ids = listFaults(course, en, liveState).map(({ id }) => id)
    expect(ids).toEqual(expect.arrayContaining(['cut-off', 'hang', 'database-crashes']))
    expect(ids.filter((id) => /broker|keystone|proxy|logins/.test(id))).toEqual([])
  })

  it('can take each scripted fault away', () => {
    for (const { id, cause } of faults)
      if (typeof cause !== 'string')
        expect(
          cause.some(({ undo }) => undo !== undefined),
          id
        ).toBe(true)
  })

  it.each([
    ['cut-of', 'holder', 'drill-name-unknown'],
    ['cut-off', undefined, 'fault-victim'],
    ['cut-off', 'controller4', 'fault-victim'],
    ['power-cut', 'holder', 'fault-victim']
  ])('refuses %s with the victim %s', (id, victim, code) =>
    expect(() => parseFaultOrder(faults, id, victim)).toThrow(expect.objectContaining({ code }))
  )

  it('finds the holder where the VIP is now', () =>
    expect([healthy, cut('controller2'), cut(undefined)].map((state) => findVictim('holder', state))).toEqual([
      'controller1',
      'controller2',
      undefined
    ]))
})

describe('the moments after a fault', () => {
  it('say what is new at each step', () => {
    const moments = record(cut('controller1'), cut(undefined), cut('controller2'))
    expect(moments.map((_, index) => describeMoment(moments, index, en))).toEqual([
      'Fault: Cut a controller off (controller1).',
      'controller2 and controller3 have 2 of 3 votes in Corosync, which is quorum. controller1 has 1 of 3 votes in Corosync, which is no quorum. controller1 still holds the VIP.',
      'No controller holds the VIP.',
      'controller2 holds the VIP. The HAProxy at the VIP sends the writes to controller1.'
    ])
  })

  it('do not repeat a state', () => expect(record(healthy, cut(undefined), cut(undefined))).toHaveLength(2))

  it('stay bounded while the cluster keeps changing, and keep the fault', () => {
    const states = [cut(undefined), healthy]
    const moments = record(...Array.from({ length: 1200 }, (_, at) => states[at % 2] as ClusterState))
    expect(moments).toHaveLength(500)
    expect([moments[0]?.action, moments.at(-1)?.at]).toEqual([expect.anything(), 1199])
  })
})

describe('a cluster works as before', () => {
  const moved = stateOf({
    controller1: answering('controller1', {}, { vip: false }),
    controller3: answering('controller3', {}, { vip: true })
  })

  it('also if the VIP has moved', () => expect(worksAsBefore(healthy, moved)).toBe(true))

  it('also if it was broken before, and is whole now', () => expect(worksAsBefore(cut(undefined), healthy)).toBe(true))

  it('not while it is split, or while two controllers hold the VIP', () => {
    const twice = stateOf({ controller3: answering('controller3', {}, { vip: true }) })
    expect([cut('controller2'), twice].map((state) => worksAsBefore(healthy, state))).toEqual([false, false])
  })
})
