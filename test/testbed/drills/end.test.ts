import { expect, it } from 'vitest'
import type { Testbed } from '../../../src/progress/store/testbed.ts'
import { getComebackSlowness } from '../../../src/testbed/drills/end.ts'

it.each([
  { processor: 1, now: 1.5, factor: 1.5 },
  { processor: 1, now: 22.6, factor: 2 },
  { processor: 10, now: 14, factor: 14 }
])(
  'a repair gets $factor times the usual time with a processor of $processor and a slowness of $now',
  ({ processor, now, factor }) => {
    expect(getComebackSlowness({ manifest: { slowness: processor }, slowness: now } as Testbed)).toBe(factor)
  }
)
