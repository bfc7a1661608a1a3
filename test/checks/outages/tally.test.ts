import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { drillRecordingSchema } from '../../../src/checks/drills/recording.ts'
import { type LogEntry, parseLogLine } from '../../../src/checks/outages/log.ts'
import { findFirstNotice, getSign, isServed, measureOutage } from '../../../src/checks/outages/outage.ts'
import { recorded, requests, tallyOf } from '../drills/recorded.ts'

const good = () => 'answered' as const
const signsOf = (...entries: LogEntry[]): string => {
  const [track] = tallyOf(...entries).timeline.tracks
  return Array.from({ length: track!.seconds.length / 2 }, (_, second) => getSign(track!, second)).join('')
}
const notice = (at: number, source: 'machines' | 'galera' | 'haproxy'): LogEntry => ({
  entry: 'notice',
  at,
  source,
  kind: 'noticed',
  text: { en: '', 'zh-CN': '' }
})

describe('the timeline', () => {
  it('shows the worst answer of each second', () => {
    const slow = { entry: 'operation', at: 3000, name: 'api', ms: 2000, period: 100, result: 'slow' } as const
    const oneFails = requests(1, 2, (index) => (index === 7 ? 'failed' : 'answered'))
    expect(signsOf(...requests(0, 1, good), ...oneFails, ...requests(2, 3, () => 'failed'), slow)).toBe('=!x~~')
  })

  it('counts a third of the time as outage where every third request fails', () => {
    const { tracks } = tallyOf(...requests(0, 30, (index) => (index % 3 === 0 ? 'failed' : 'answered'))).timeline
    expect(measureOutage(tracks, 0, 30_000)).toBe(10_000)
    expect(isServed(tracks, 30_000, 30_000)).toBe(false)
  })

  it('counts the whole wait for a request that hangs', () => {
    const hung = { entry: 'operation', at: 1500, name: 'api', ms: 3000, period: 100, result: 'failed' } as const
    expect(measureOutage(tallyOf(hung).timeline.tracks, 0, 10_000)).toBe(3000)
  })

  it('takes an hour in which the lab host slept neither for an outage nor for service', () => {
    const { tracks, pauses } = tallyOf(
      ...requests(0, 10, good),
      { entry: 'pause', at: 10_000, ms: 3_600_000 },
      { entry: 'operation', at: 10_000, name: 'api', ms: 3_600_000, period: 100, result: 'paused', error: 'no answer' },
      ...requests(3610, 3640, good)
    ).timeline
    expect(pauses).toEqual([{ at: 10_000, ms: 3_600_000 }])
    expect(measureOutage(tracks, 0, 3_640_000)).toBe(0)
    expect(isServed(tracks, 3_615_000, 30_000)).toBe(false)
    expect(isServed(tracks, 3_640_000, 30_000)).toBe(true)
  })

  it('marks an error that it had to shorten', () => {
    const errorOf = (error: string) =>
      tallyOf({ entry: 'operation', at: 0, name: 'api', ms: 5, period: 100, result: 'failed', error }).timeline
        .tracks[0]!.errors[0]!.text
    expect(errorOf('e'.repeat(300))).toBe('e'.repeat(300))
    expect(errorOf('e'.repeat(301))).toBe(`${'e'.repeat(299)}…`)
  })

  it('does not call a client served that has measured nothing', () => {
    expect(isServed(tallyOf().timeline.tracks, 30_000, 30_000)).toBe(false)
    expect(isServed([], 30_000, 30_000)).toBe(false)
  })

  it('names the first system that noticed after the fault, and no machine', () => {
    const fault = { entry: 'mark', at: 5000, name: 'fault' } as const
    const { timeline } = tallyOf(
      notice(1000, 'galera'),
      fault,
      notice(5100, 'machines'),
      notice(7000, 'haproxy'),
      ...requests(0, 9, good)
    )
    expect(findFirstNotice(timeline)?.source).toBe('haproxy')
  })

  it('keeps the first answer to each question beside the last', () => {
    const answer = (system: string, more = {}): LogEntry => ({ entry: 'answer', at: 0, answer: { system, ...more } })
    const tally = tallyOf(answer('galera'), answer('haproxy', { cause: 'limit' }))
    expect([tally.firstAnswer, tally.answer]).toEqual([
      { system: 'galera', cause: 'limit' },
      { system: 'haproxy', cause: 'limit' }
    ])
  })

  it('fits a recording, and has no more outage than time, whatever the clock did', async () => {
    const operation = fc.record({
      at: fc.oneof(fc.integer({ min: -5000, max: 20_000 }), fc.constant(1e12)),
      ms: fc.integer({ min: -1000, max: 4000 }),
      result: fc.constantFrom('answered', 'slow', 'failed', 'paused'),
      error: fc.string({ maxLength: 400, size: 'max' })
    })
    const recording = recorded('no-primary.newest-first')
    await fc.assert(
      fc.property(fc.array(operation), (all) => {
        const { timeline } = tallyOf(
          ...all.map((one) => ({ entry: 'operation', name: 'api', period: 100, ...one }) as const)
        )
        drillRecordingSchema.parse({ ...recording, timeline })
        expect(measureOutage(timeline.tracks, 0, 10_000)).toBeLessThanOrEqual(10_000)
      }),
      { seed: 23, numRuns: 50 }
    )
  })
})

it('a line of the log that a killed process left incomplete is skipped', async () => {
  const line = JSON.stringify(requests(0, 1, good)[0])
  expect(parseLogLine(line)).toHaveLength(1)
  await fc.assert(
    fc.property(fc.nat(line.length - 1), (length) => parseLogLine(line.slice(0, length)).length === 0),
    { seed: 23 }
  )
})

it('a run cannot be measured if the lab host was overloaded for more than a third of it', () => {
  const loads = (...all: boolean[]) =>
    tallyOf(...all.map((isOverloaded) => ({ entry: 'load', at: 0, isOverloaded }) as const))
  expect([loads(), loads(true, false, false), loads(true, false)].map((one) => one.wasOverloaded)).toEqual([
    false,
    false,
    true
  ])
})
