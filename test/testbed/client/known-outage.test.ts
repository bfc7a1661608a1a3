import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { findLastEnd, measureOutage } from '../../../src/checks/outages/outage.ts'
import { Tally } from '../../../src/checks/outages/tally.ts'
import { runClient } from '../../../src/testbed/client/client.ts'

beforeEach(() => void vi.useFakeTimers({ now: 0 }))
afterEach(() => void vi.useRealTimers())

const wait = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms))

/** The client's measure of an outage from second 10 on. Every two seconds, the host stops the client for `stall` ms. */
const measure = async (fault: 'hangs' | 'refuses', length: number, stall: number): Promise<number> => {
  const end = 10_000 + length
  const perform = async (): Promise<void> => {
    await wait(100)
    if (Date.now() < 10_000 || Date.now() >= end) return
    if (fault === 'refuses') throw new Error('connection refused')
    await wait(end - Date.now())
  }
  const [tally, stop] = [new Tally(0, ['api']), new AbortController()]
  const operations = new Map([['api' as const, { period: 100, perform, drop: () => {} }]])
  void runClient(operations, { log: (entry) => tally.add(entry), slowness: 1, signal: stop.signal })
  while (Date.now() < end + 10_000) {
    await vi.advanceTimersByTimeAsync(2000)
    vi.setSystemTime(Date.now() + stall)
  }
  stop.abort()
  return measureOutage(tally.timeline.tracks, 0, findLastEnd(tally.timeline))
}

const cases = (['hangs', 'refuses'] as const).flatMap((fault) => [5000, 20_000].map((ms) => [fault, ms] as const))

it.each(cases)('a service that %s for %i ms has that outage', async (fault, length) => {
  expect(Math.abs((await measure(fault, length, 0)) - length)).toBeLessThanOrEqual(1000)
})

it.each(cases)(
  'a service that %s for %i ms has it on a busy host, too, but for the last request',
  async (fault, length) => {
    const measured = await measure(fault, length, 700)
    expect(measured).toBeGreaterThanOrEqual(length - (fault === 'hangs' ? 3000 : 700))
    expect(measured).toBeLessThanOrEqual(length + 1000)
  }
)

it('a busy host alone causes no outage', async () => {
  expect(await measure('hangs', 0, 700)).toBe(0)
})
