import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { createRateLimiter } from '../../../../src/testbed/host-services/servers/rate.ts'

describe('the rate limiter', () => {
  it('allows a burst, then a number of requests per second, and a new burst after a pause', () => {
    const isAllowed = createRateLimiter({ burst: 4, perSecond: 2 })
    const at = (time: number): boolean => isAllowed('10.80.0.11', time)
    expect([0, 0, 0, 0, 0].map(at)).toEqual([true, true, true, true, false])
    expect([499, 500, 600, 1000].map(at)).toEqual([false, true, false, true])
    expect([60_000, 60_000, 60_000, 60_000, 60_000].map(at)).toEqual([true, true, true, true, false])
  })

  it('limits each peer on its own', () => {
    const isAllowed = createRateLimiter({ burst: 1, perSecond: 1 })
    expect(isAllowed('a', 0)).toBe(true)
    expect(isAllowed('a', 1)).toBe(false)
    expect(isAllowed('b', 2)).toBe(true)
  })

  it('never allows more than the limit', async () => {
    await fc.assert(
      fc.property(fc.array(fc.integer({ min: 0, max: 300 })), (pauses) => {
        const isAllowed = createRateLimiter({ burst: 5, perSecond: 10 })
        let now = 0
        let passed = 0
        for (const pause of pauses) {
          now += pause
          if (isAllowed('peer', now)) passed += 1
        }
        expect(passed).toBeLessThanOrEqual(5 + (now / 1000) * 10)
      })
    )
  })
})
