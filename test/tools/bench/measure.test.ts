import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { releaseBuild, thisBuild } from './builds.ts'
import { isOverBudget, type Measured, measure, percentile, tableFor, timed } from './measure.ts'

describe('a percentile', () => {
  it('is one of the values, and that share of them is not above it', async () => {
    const values = fc.array(fc.double({ min: 0, max: 1e6, noNaN: true }), { minLength: 1 })
    await fc.assert(
      fc.property(values, fc.double({ min: 0.01, max: 1, noNaN: true }), (given, share) => {
        const found = percentile(given, share)
        expect(given).toContain(found)
        expect(given.filter((value) => value <= found).length).toBeGreaterThanOrEqual(share * given.length)
      })
    )
  })

  it.each([
    [[3, 1, 2], 0.5, 2],
    [[1, 2, 3, 4], 0.5, 2],
    [Array.from({ length: 20 }, (_, index) => index + 1), 0.95, 19]
  ])('of %j at %d is %d', (values, share, expected) => {
    expect(percentile(values, share)).toBe(expected)
  })
})

describe('measuring', () => {
  it('prepares each run, and leaves the first one, which warms up, out', async () => {
    const calls: string[] = []
    const note = (call: string) => async () => void calls.push(call)
    let value = 0
    const measured = await measure(
      {
        what: 'it',
        unit: 'MB',
        budget: 10,
        runs: 2,
        needsLab: false,
        before: note('before'),
        prepare: note('prepare'),
        run: async () => {
          calls.push('run')
          value += 1
          return value
        },
        after: note('after')
      },
      [thisBuild]
    )
    expect(calls).toEqual(['before', 'prepare', 'run', 'prepare', 'run', 'prepare', 'run', 'after'])
    expect(measured).toEqual([[2, 3]])
  })

  it('counts every run of a long row, and lets the builds take turns', async () => {
    let value = 0
    const run = async () => ++value
    const row = { what: 'it', unit: 'ms', budget: 10, runs: 2, isLong: true, needsLab: false, run } as const
    expect(await measure(row, [thisBuild, releaseBuild])).toEqual([
      [1, 3],
      [2, 4]
    ])
  })

  it('times what is done', async () => {
    const start = performance.now()
    const taken = await timed(async () => {
      const began = performance.now()
      while (performance.now() - began < 5);
    })()
    expect(taken).toBeGreaterThan(4)
    expect(taken).toBeLessThanOrEqual(performance.now() - start)
  })
})

describe('the table', () => {
  const linesOf = (...rows: readonly Measured[]): readonly string[] => {
    const { head, line } = tableFor(rows)
    return [head, ...rows.map(line)]
  }

  it('shows each row in its unit against its budget, and which is over it', () => {
    const lines = linesOf(
      { what: 'labs', unit: 'ms', budget: 250, values: [100, 125, 200] },
      { what: 'image', unit: 'ms', budget: 180_000, values: [270_000] },
      { what: 'memory', unit: 'MB', budget: 150, values: [60] },
      { what: 'start', unit: 'MB', budget: undefined, values: [60.4] },
      { what: 'output', unit: 'B/s', budget: 2700, values: [1234.5] }
    )
    expect(lines.map((line) => line.replace(/ {2,}/g, ' | '))).toEqual([
      'what | median | p95 | runs | release | ratio | budget',
      'labs | 125 ms | 200 ms | 3 | - | - | 250 ms',
      'image | 270.0 s | 270.0 s | 1 | - | - | 180.0 s | OVER',
      'memory | 60 MB | 60 MB | 1 | - | - | 150 MB',
      'start | 60 MB | 60 MB | 1 | - | - | -',
      'output | 1235 B/s | 1235 B/s | 1 | - | - | 2700 B/s'
    ])
    expect(new Set(lines.map((line) => line.indexOf(line.split(/ {2,}/)[1] ?? '')))).toEqual(new Set([8]))
  })

  it('holds the slow ones against a budget that is for them, and says so', () => {
    const values = Array.from({ length: 20 }, (_, index) => (index < 17 ? 5 : 40))
    expect(linesOf({ what: 'key', unit: 'ms', budget: 33, share: 0.95, values })[1]).toMatch(
      /^key +5 ms +40 ms +20 +- +- +33 ms p95 +OVER$/
    )
  })

  it('allows a tenth more than the last release has needed in the same run', () => {
    const row = (value: number, valuesOfRelease: number[]) =>
      ({ what: 'labs', unit: 'ms', budget: 'release', values: [value], valuesOfRelease }) as const
    expect([row(109, [100]), row(111, [100]), row(1, [])].map(isOverBudget)).toEqual([false, true, true])
    expect(linesOf(row(120, [90, 100, 500]))[1]).toMatch(/100 ms +1.20 +110 ms +OVER$/)
  })
})
