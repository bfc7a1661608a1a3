import { expect, it, vi } from 'vitest'
import { checkLab } from '../../../src/authoring/proofs/check-state.ts'
import { observeState, type ProofContext } from '../../../src/authoring/proofs/observe.ts'
import { buildTopology, defaultPrefix } from '../../../src/base/topology.ts'
import type { LabResult } from '../../../src/checks/judge/outcome.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { folderWith } from '../../support/folder.ts'
import { original } from './copy.ts'

vi.mock('../../../src/authoring/proofs/check-state.ts')

/** The factor of the time limits in each try, on controllers that are now three times slower than a fast machine. */
const factorsOf = async (slownessAtStart: number, outcome: 'pass' | 'error') => {
  const factors: unknown[] = []
  vi.mocked(checkLab).mockImplementation(async (_setting, _lab, { settle }) => {
    factors.push(settle?.slowness)
    return { checks: [{ id: 'lab-tour.names', outcome }] } as unknown as LabResult
  })
  const controllers = {
    identity: { topology: buildTopology(defaultPrefix) },
    stateOf: async () => 'running',
    openChannel: async () => ({
      ask: async () => ({ kind: 'output', text: '0.180 0.030 0.030' }),
      [Symbol.dispose]: () => {}
    })
  }
  const home = locateHome({ QUORATE_HOME: folderWith({}) })
  const context = {
    open: { home, controllers, manifest: { slowness: 1 }, slowness: slownessAtStart },
    study: { course: original },
    job: { signal: new AbortController().signal }
  } as unknown as ProofContext
  await observeState(context, requireCourseLab(original, 'lab-tour'), ['solved'])
  return factors
}

it.each([1, 38])(
  'the time limits of a state follow the present speed, also if the proof began at %d',
  async (atStart) => {
    expect(await factorsOf(atStart, 'pass')).toEqual([3])
  }
)

it('a controller that did not answer is asked again, by the same rule as in a check', async () => {
  await factorsOf(1, 'error')
  expect(await vi.mocked(checkLab).mock.lastCall?.[2].extendLimits?.({ isLate: true, took: 0 })).toBe(true)
})
