import { expect, it } from 'vitest'
import { chooseTickPause } from '../../../src/tui/frame/useClock.ts'

it('the clock ticks each second, and less often where frames are slow, but never stands still', () => {
  expect([15, 500, 60_000].map(chooseTickPause)).toEqual([1000, 5000, 10_000])
})
