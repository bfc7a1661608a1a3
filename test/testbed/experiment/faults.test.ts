import { describe, expect, it } from 'vitest'
import { nodeNames } from '../../../src/base/topology.ts'
import type { ExperimentStep } from '../../../src/course/schema/check.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { FaultClock } from '../../../src/testbed/experiment/fault-clock.ts'
import { drawVictims } from '../../../src/testbed/experiment/runner.ts'
import { folderWith } from '../../support/folder.ts'

describe('the victims of an experiment', () => {
  it('are all three controllers, and each is the first one within three attempts', async () => {
    const home = locateHome({ QUORATE_HOME: folderWith({ 'experiments.json': 'damaged' }) })
    const draw = () => drawVictims(home, { password: 'a' }, 'power')
    const attempts = [await draw(), await draw(), await draw()]
    for (const victims of attempts) expect(Object.values(victims).sort()).toEqual(nodeNames)
    expect(attempts.map(({ first }) => first).sort()).toEqual(nodeNames)
  })

  it('come in all six orders for different learners', async () => {
    const orders = await Promise.all(
      Array.from({ length: 60 }, (_, seed) =>
        drawVictims(locateHome({ QUORATE_HOME: folderWith({}) }), { password: `p${seed}` }, 'power')
      )
    )
    expect(new Set(orders.map(({ first, second }) => `${first} ${second}`)).size).toBe(6)
  })
})

describe('the clock of a fault', () => {
  const step = (more: Partial<ExperimentStep>): ExperimentStep => ({
    says: { en: '', 'zh-CN': '' },
    on: 'each',
    run: '',
    ...more
  })
  const clockAt = (seconds: number) => {
    let now = 1_000_000
    const clock = new FaultClock(() => now)
    clock.note(step({ phase: 'fault' }))
    now += seconds * 1000
    return clock
  }

  it.each([
    [20, 1, 40_000],
    [20, 2, 50_000],
    [100, 1, 15_000]
  ])('leaves of a minute, after %i s at slowness %i, %i ms', (seconds, slowness, left) => {
    expect(clockAt(seconds).limitOf(step({ phase: 'during', within: 60_000 }), slowness)).toBe(left)
  })

  it('gives a step after the repair its whole time', () => {
    expect(clockAt(100).limitOf(step({ phase: 'after', within: 60_000 }), 1)).toBe(60_000)
  })

  it('tells scripts when the fault began and ended', () => {
    expect(clockAt(20).note(step({ phase: 'repair' }))).toEqual({ faultAt: '1000', repairAt: '1020' })
  })

  it('adds the victim and the time to a failure', () => {
    const results = [0, 1].map((exitCode) => ({ node: 'controller1' as const, exitCode, stdout: '', printed: 'no\n' }))
    const stamped = clockAt(20).stamp(step({ phase: 'during' }), { victim: 'controller2' }, results)
    expect(stamped.map(({ printed }) => printed)).toEqual(['no\n', 'no (20 s after the fault of controller2)'])
  })
})
