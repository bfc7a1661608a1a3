import { describe, expect, it } from 'vitest'
import type { JournalEvent, JournalLine } from '../../../src/progress/journal/journal.ts'
import { findFreeName } from '../../../src/progress/snapshots/snapshot-names.ts'
import { buildTimeline, findShownContents, type Timeline } from '../../../src/progress/snapshots/timeline.ts'
import { createManifest, type SavedSnapshot, type TestbedManifest } from '../../../src/progress/store/manifest.ts'

const machine = { machineId: 'a', hostName: 'b', services: [], health: {} }

const snapshot = (name: string, lab?: string): SavedSnapshot => ({
  name,
  key: `s-${name}`,
  createdAt: '2026-11-23T10:00:00.000Z',
  ...(lab === undefined ? {} : { lab }),
  machines: { controller1: machine, controller2: machine, controller3: machine }
})

const recordWith = (...snapshots: SavedSnapshot[]): TestbedManifest => ({
  ...createManifest('lxd', '10.77'),
  snapshots
})

const timeOf = (index: number): string => new Date(Date.UTC(2026, 10, 23, 10, index)).toISOString()

const journalOf = (...events: JournalEvent[]): JournalLine[] =>
  events.map((event, index) => ({ at: timeOf(index), previous: '', ...event }))

const saved = (name: string): JournalEvent => ({ event: 'snapshot-saved', name })
const restored = (name: string): JournalEvent => ({ event: 'snapshot-restored', name })
const deleted = (name: string): JournalEvent => ({ event: 'snapshot-deleted', name })
const opened = (lab: string): JournalEvent => ({ event: 'opened', lab })
const checked = (lab: string, ...passing: string[]): JournalEvent => ({
  event: 'checked',
  lab,
  outcome: 'fail',
  points: 0,
  possible: 1,
  checks: { one: 'fail', two: 'not-yet', ...Object.fromEntries(passing.map((check) => [check, 'pass' as const])) }
})

const of = ({ milestones }: Timeline, name: string) => milestones.find((milestone) => milestone.name === name)

describe('the timeline of snapshots', () => {
  it('shows a snapshot as empty only if checks have examined it', () => {
    const manifest = recordWith(snapshot('adopted-1'), { ...snapshot('examined'), holds: { labs: {} } })
    const timeline = buildTimeline(manifest, journalOf(saved('mine'), saved('examined')))
    expect(of(timeline, 'adopted-1')?.holds).toEqual({ labs: {} })
    expect(timeline.milestones.map(findShownContents)).toEqual([undefined, { labs: {} }])
  })

  it("distinguishes Quorate's own snapshots from the learner's, which belong to the open lab", () => {
    const manifest = recordWith(
      snapshot('untouched'),
      snapshot('ntp/start', 'ntp'),
      snapshot('mine'),
      snapshot('ntp/done', 'ntp')
    )
    const journal = journalOf(saved('untouched'), opened('ntp'), saved('ntp/start'), saved('mine'), saved('ntp/done'))
    const { milestones } = buildTimeline(manifest, journal)
    expect(milestones.map(({ name, role, lab }) => [name, role, lab])).toEqual([
      ['untouched', 'untouched', undefined],
      ['ntp/start', 'start', 'ntp'],
      ['mine', 'learner', 'ntp'],
      ['ntp/done', 'done', 'ntp']
    ])
  })

  it('has the present after the last saved or restored snapshot', () => {
    const manifest = recordWith(snapshot('untouched'), snapshot('a'))
    const events = [saved('untouched'), saved('a')]
    expect(buildTimeline(manifest, journalOf(...events)).now).toEqual({ from: 'a', how: 'saved', at: timeOf(1) })
    expect(buildTimeline(manifest, journalOf(...events, restored('untouched'))).now).toEqual({
      from: 'untouched',
      how: 'restored',
      at: timeOf(2)
    })
  })

  it('marks only those snapshots as passed on which the present state is based', () => {
    const manifest = recordWith(snapshot('untouched'), snapshot('a'), snapshot('b'), snapshot('c'))
    const journal = journalOf(saved('untouched'), saved('a'), saved('b'), restored('a'), saved('c'))
    const { milestones } = buildTimeline(manifest, journal)
    expect(milestones.map(({ name, isPassed }) => [name, isPassed])).toEqual([
      ['untouched', true],
      ['a', true],
      ['b', false],
      ['c', true]
    ])
  })

  it('continues from the previous snapshot if the last one was deleted, also if its name is used again', () => {
    const manifest = recordWith(snapshot('untouched'))
    const events = [saved('untouched'), saved('a'), deleted('a')]
    expect(buildTimeline(manifest, journalOf(...events)).now).toEqual({
      from: 'untouched',
      how: 'saved',
      at: timeOf(0)
    })
    const again = recordWith(snapshot('untouched'), snapshot('a'))
    const journal = journalOf(...events, restored('untouched'), saved('a'), restored('untouched'))
    expect(of(buildTimeline(again, journal), 'a')?.isPassed).toBe(false)
  })

  it('knows which checks pass in each snapshot, and where it came from', () => {
    const manifest = recordWith(snapshot('untouched'), snapshot('a'), snapshot('b'))
    const journal = journalOf(
      saved('untouched'),
      checked('ntp', 'one'),
      saved('a'),
      checked('ntp', 'one', 'two'),
      checked('galera', 'one'),
      saved('b'),
      checked('galera')
    )
    const timeline = buildTimeline(manifest, journal)
    expect(of(timeline, 'untouched')?.holds).toEqual({ labs: {} })
    expect(of(timeline, 'a')?.holds).toMatchObject({ from: 'untouched', labs: { ntp: { passing: ['one'] } } })
    expect(of(timeline, 'b')?.holds).toMatchObject({
      from: 'a',
      labs: { ntp: { passing: ['one', 'two'] }, galera: { passing: ['one'] } }
    })
    // A lab whose checks fail again is still begun.
    expect(timeline.present.labs['galera']).toEqual({ reached: { one: timeOf(4) }, passing: [], solved: [] })
  })

  it('keeps the results of a grade across its rollback, unless they are of a saved exam', () => {
    const labsAfter = (...events: JournalEvent[]) =>
      Object.keys(
        buildTimeline(recordWith(), journalOf(saved('grade/before'), ...events, restored('grade/before'))).present.labs
      )
    expect(labsAfter(checked('ntp', 'one'))).toEqual(['ntp'])
    expect(labsAfter(restored('midterm/end'), checked('midterm', 'one'))).toEqual([])
  })

  it('does not count work that an earlier restore has lost already', () => {
    const manifest = recordWith(snapshot('untouched'), snapshot('a'))
    const journal = journalOf(saved('untouched'), saved('a'), checked('ntp', 'one'), restored('a'))
    expect(buildTimeline(manifest, journal).present.labs).toEqual({})
  })

  it('starts again with a new lab', () => {
    const journal = journalOf(
      saved('untouched'),
      checked('ntp', 'one'),
      { event: 'lab-created', id: 'x', engine: 'lxd', prefix: '10.77' },
      saved('untouched')
    )
    const timeline = buildTimeline(recordWith(snapshot('untouched')), journal)
    expect(timeline.present.labs).toEqual({})
    expect(timeline.now).toMatchObject({ from: 'untouched', at: timeOf(3) })
  })

  it('leaves out what the journal does not tell', () => {
    const { milestones, now } = buildTimeline(recordWith(snapshot('a')), [])
    expect(now).toBeUndefined()
    expect(milestones).toMatchObject([{ name: 'a', holds: undefined, isPassed: false, lab: undefined }])
  })
})

describe('a name for a snapshot', () => {
  it('is free', () => {
    expect(findFreeName('ntp', [])).toBe('ntp-1')
    expect(findFreeName('ntp', ['ntp-1', 'ntp-3', 'ntp-2'])).toBe('ntp-4')
  })
})
