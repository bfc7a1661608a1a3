import { describe, expect, it, vi } from 'vitest'
import { environmentError } from '../../src/base/errors.ts'
import { retryFailed } from '../../src/class/exam/retry.ts'

const atOnce = async () => undefined

describe('the start of an exam', () => {
  it('is repeated only for learners for whom it has failed, until it succeeds', async () => {
    const attempt = vi.fn(async (left: readonly string[]) => left.slice(1))
    expect(await retryFailed(['ada', 'bob'], attempt, atOnce)).toEqual([])
    expect(attempt.mock.calls).toEqual([[['ada', 'bob']], [['bob']]])
  })

  it('is given up after three more tries, also where it fails as a whole', async () => {
    const attempt = vi.fn().mockRejectedValue(environmentError('class-no-node', {}))
    expect(await retryFailed(['ada'], attempt, atOnce)).toEqual(['ada'])
    expect(attempt).toHaveBeenCalledTimes(3)
  })
})
