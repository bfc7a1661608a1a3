import { expect, it, onTestFinished, vi } from 'vitest'
import { watchSleep } from '../../../src/base/own-process/sleep.ts'
import { isSameBoot } from '../../../src/testbed/host-services/interruptions.ts'

it('a sleep is noticed also where the monotonic clock counts it, as on Windows and macOS', () => {
  vi.useFakeTimers()
  const monotonic = vi.spyOn(performance, 'now').mockImplementation(() => Date.now())
  const onWake = vi.fn()
  const stop = watchSleep(onWake)
  onTestFinished(() => {
    stop()
    monotonic.mockRestore()
    vi.useRealTimers()
  })
  vi.advanceTimersByTime(600_000)
  expect(onWake).not.toHaveBeenCalled()
  vi.setSystemTime(Date.now() + 600_000)
  vi.advanceTimersByTime(5000)
  expect(onWake).toHaveBeenCalledOnce()
})

it.each([
  ['2027-01-02T08:00:00.000Z', '2027-01-02T08:00:03.000Z', true],
  ['2027-01-02T08:00:00.000Z', '2027-01-02T09:00:00.000Z', false],
  ['', '2027-01-02T09:00:00.000Z', true],
  ['id\n12', 'id\n13', false]
])('the boots %j and %j are the same: %s', (stored, present, isSame) => {
  expect(isSameBoot(stored, present)).toBe(isSame)
})
