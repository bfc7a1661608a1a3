import { describe, expect, it } from 'vitest'
import { soak } from '../tools/bench/soak.ts'

// The size of the process depends on when V8 returns pages to the system, so only `npm run bench` measures that size.
describe('a UI that stays open', () => {
  it('has been on every screen, and keeps nothing of what it showed', { timeout: 300_000 }, async () => {
    const reports = await soak(15, 2)
    const [warm, last] = reports
    expect(reports.map(({ minutes }) => minutes)).toEqual([15, 30])
    expect(last?.unseen).toEqual([])
    // The heap is in megabytes. In the first quarter of an hour, modules are loaded and the shells' scrollback fills.
    expect((last?.heap ?? Number.NaN) - (warm?.heap ?? Number.NaN)).toBeLessThan(2)
  })
})
