import { expect, it } from 'vitest'
import type { ExperimentPart } from '../../../src/checks/judge/plan/parts.ts'
import { followsOtherLab } from '../../../src/checks/judge/plan/verdict.ts'

it.each([
  // The columns are: the labs that needed a rollback, lost services, the round, earlier failures, and the answer.
  [[], true, undefined, 0, false],
  [['galera'], false, undefined, 0, true],
  [['galera', 'haproxy'], true, undefined, 0, false],
  [['galera'], false, 'reboots', 0, false],
  [['galera'], true, 'reboots', 0, true],
  [['galera'], false, undefined, 1, false],
  [['galera'], true, undefined, 1, true]
])(
  'after a rollback for %j that has lost services (%s), a try of HAProxy (round %s, %d failures) is unfair: %s',
  (neededBy, hasLostServices, round, failures, isUnfair) => {
    const part = { round, experiment: { lab: { id: 'haproxy' } } } as ExperimentPart
    expect(followsOtherLab({ neededBy, hasLostServices }, part, { failures, disturbances: 0 })).toBe(isUnfair)
  }
)
