import { describe, expect, it } from 'vitest'
import { createLimitExtender, estimateCrowding } from '../../../src/testbed/inspect/longer-limits.ts'

/** The factors of the time limits with which controllers are asked again, if every probe run goes like this. */
const listFactors = async (run: { isLate: boolean; took: number }, host: number, controllers?: number, labs = 1) => {
  const reader = { slowness: estimateCrowding(labs) }
  const extend = createLimitExtender(reader, labs, { ofHost: () => host, ofControllers: async () => controllers })
  const factors: number[] = []
  while (await extend(run)) factors.push(reader.slowness)
  return factors
}

describe('a controller that is late', () => {
  const late = { isLate: true, took: 60_000 }

  it('is asked once more on an idle machine', async () => {
    expect(await listFactors(late, 1, 1)).toEqual([2])
    expect(await listFactors(late, 1)).toEqual([2])
  })

  it.each([
    [3, 3],
    [6, 4],
    [9, 6],
    [12, 8]
  ])('gets the extra time for %i labs only once: its second try has the factor %i', async (labs, factor) => {
    expect(await listFactors(late, 1, 1, labs)).toEqual([factor])
  })

  it('is asked until the limits are ample for a busy machine', async () => {
    expect(await listFactors(late, 15, 4)).toEqual([15, 30])
  })

  it('cannot hold a check for ever by claiming to be slow', async () => {
    expect(await listFactors(late, 1, 100)).toEqual([2, 4, 8])
  })
})

describe('a failure without a time-out', () => {
  it('is checked again only where the probe run was slow, and the machine has become much slower', async () => {
    expect(await listFactors({ isLate: false, took: 3000 }, 8, 8)).toEqual([8])
    expect(await listFactors({ isLate: false, took: 300 }, 8, 8)).toEqual([])
    expect(await listFactors({ isLate: false, took: 3000 }, 1, 1)).toEqual([])
  })
})
