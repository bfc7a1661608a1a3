import { it } from 'vitest'
import { newSystemInMemory } from './in-memory.ts'
import { wander } from './model.ts'

it('a learner who goes back and forth in any order loses neither work nor points unasked', { timeout: 900_000 }, () =>
  wander(newSystemInMemory, { seed: 1, numRuns: 200, minLength: 1, isDisturbed: true })
)
