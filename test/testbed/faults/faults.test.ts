import { describe, expect, it } from 'vitest'
import { Tally } from '../../../src/checks/outages/tally.ts'
import { Chronicle, loadLanguages } from '../../../src/testbed/faults/chronicle.ts'
import { worksAsBefore } from '../../../src/testbed/faults/defects.ts'
import { findVictim, listFaults, parseFaultOrder } from '../../../src/testbed/faults/menu.ts'
import { type FaultReport, measureFaultOutage } from '../../../src/testbed/faults/report.ts'
import { type ClusterState, readClusterState } from '../../../src/testbed/live/cluster-state.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'
import { answering, liveStateOf, ofGalera, oneVote, twoVotes } from '../live/clusters.ts'

const languages = await loadLanguages()
const course = await loadSharedCourse('labs')
const faults = listFaults(course)

const stateOf = (...nodes: Parameters<typeof liveStateOf>) =>
  readClusterState(liveStateOf(...nodes), { hasVip: true }) as ClusterState

const healthy = stateOf()
const cut = (vip: 'controller1' | 'controller2' | undefined) =>
  stateOf({
    controller1: answering('controller1', oneVote, { vip: vip === 'controller1' }),
    controller2: answering('controller2', twoVotes, { vip: vip === 'controller2' }),
    controller3: answering('controller3', twoVotes)
  })

const cutOff = { title: { en: 'Cut a controller off', 'zh-CN': '断网' }, victim: 'controller1' } as const

const record = (...states: readonly ClusterState[]) => {
  const chronicle = new Chronicle(languages)
  const steps = [chronicle.note(0, healthy, cutOff), ...states.map((state, at) => chronicle.note(1 + at, state))]
  return { chronicle, texts: steps.flatMap((step) => step?.text.en ?? []) }
}

describe('the menu of faults', () => {
  it('offers no fault of a service that is not installed', () => {
    const liveState = liveStateOf({
      controller1: ofGalera('controller1'),
      controller2: ofGalera('controller2'),
      controller3: ofGalera('controller3')
    })
    const ids = listFaults(course, liveState).map(({ id }) => id)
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

describe('the steps after a fault', () => {
  it('say what is new at each step', () =>
    expect(record(cut('controller1'), cut(undefined), cut('controller2')).texts).toEqual([
      'Fault: Cut a controller off (controller1).',
      'controller2 and controller3 count 2 of 3 votes in Corosync, which is quorum. controller1 counts 1 of 3 votes in Corosync, which is no quorum. controller1 still holds the VIP.',
      'No controller holds the VIP.',
      'controller2 holds the VIP.'
    ]))

  it('do not repeat themselves while the cluster goes to and fro', () => {
    const states = Array.from({ length: 200 }, (_, at) => (at % 2 === 0 ? cut(undefined) : healthy))
    expect(record(...states).texts).toHaveLength(3)
  })

  it('lose a statement in the present as soon as it is no longer true', () => {
    const { chronicle } = record(cut('controller1'))
    expect(chronicle.describePresent(5, cut(undefined)).text.en).not.toContain('still holds')
  })
})

describe('the outage of a fault', () => {
  const tally = new Tally(0, ['row'])
  // The requests fail for 3 s after the first fault, and for 5 s after the second fault.
  for (let second = 0; second < 30; second += 1) {
    const hasFailed = (second >= 2 && second < 5) || (second >= 21 && second < 26)
    tally.add({
      entry: 'operation',
      name: 'row',
      at: second * 1000,
      ms: 1,
      period: 1000,
      result: hasFailed ? 'failed' : 'answered'
    })
  }
  const stepAt = (at: number, users: 'served' | 'unserved' = 'served') =>
    ({ at, action: 'fault', picture: { ...healthy.picture, users }, text: cutOff.title }) as const
  const report: FaultReport = {
    steps: [stepAt(1000), stepAt(20_000)],
    present: stepAt(30_000),
    state: healthy,
    timeline: tally.timeline
  }

  it('has nothing of the other faults', () =>
    expect([999, 4000, 22_000].map((at) => measureFaultOutage(report, at))).toEqual([3000, 3000, 5000]))

  it('includes the wait for a request that is still open', () =>
    expect(measureFaultOutage({ ...report, present: stepAt(31_500, 'unserved') }, 31_500)).toBe(6500))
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
