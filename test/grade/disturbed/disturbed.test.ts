// biome-ignore-all assist/source/organizeImports: the first import replaces modules
import { handIn, home } from './in-memory.ts'
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { outcomeOf } from '../../../src/check/experiment.ts'
import { judgeRecordedExperiment } from '../../../src/check/recorded-experiment.ts'
import { isBehaviour } from '../../../src/course/course.ts'
import { disturbances, type Flaw } from './world.ts'

const labs = ['ntp', 'memcached', 'galera', 'rabbitmq', 'pacemaker', 'haproxy']
const random = { seed: Number(process.env['QUORATE_DISTURB_SEED'] ?? 77), numRuns: 6, endOnFailure: true }
const step = fc.noBias(fc.integer({ min: 1, max: 150 }))

const flaws = {
  'memcached.loses-a-third': { at: 'stores a key on the victim', victim: 'controller3' },
  'galera.minority-stops': { at: 'refuses reads and writes', breaksCluster: true },
  'galera.power-loss': { at: 'has every row', prints: '40 rows were acknowledged, 31 are there' },
  'haproxy.api-goes-on': { at: 'Twenty requests', isSlow: true }
} satisfies Record<string, Flaw>
const failures = Object.keys(flaws).map((id) => `${id} fail`)

const regraded = ({ examined, labs: [lab], values }: Awaited<ReturnType<typeof handIn>>) =>
  outcomeOf(judgeRecordedExperiment(lab!.checks.find(isBehaviour)!, examined.evidence.experiments[0]!, values)!)

describe.each(disturbances)('a hand-in with a %s at random steps', (disturbance) => {
  const scenarios = fc.tuple(step, step)
  const at = (steps: readonly number[]) => (number: number) => (steps.includes(number) ? disturbance : undefined)

  it('gives a right setup all points', () =>
    fc.assert(
      fc.asyncProperty(scenarios, async (steps) => {
        const { notPassed, world } = await handIn(labs, { disturb: at(steps) })
        expect(notPassed).toEqual([])
        expect(world.steps.length).toBeGreaterThanOrEqual(Math.max(...steps))
      }),
      random
    ))

  it('takes from a wrong setup the points of its flaws, and no others', () =>
    fc.assert(
      fc.asyncProperty(scenarios, async (steps) => {
        expect((await handIn(labs, { flaws: Object.values(flaws), disturb: at(steps) })).notPassed).toEqual(failures)
      }),
      { ...random, numRuns: 3 }
    ))
})

describe('labs that are handed in together', () => {
  it('share one reboot of each controller, and one rollback', async () => {
    const { world } = await handIn(labs)
    expect(world.shutdowns.toSorted()).toEqual(['controller1', 'controller2', 'controller3'])
    expect(world.rollbacks).toBe(1)
  })

  it('lose what each loses alone', async () => {
    const alone = []
    for (const lab of labs) alone.push(...(await handIn([lab], { flaws: Object.values(flaws) })).notPassed)
    expect(alone).toEqual(failures)
    expect((await handIn(labs, { flaws: Object.values(flaws) })).notPassed).toEqual(alone)
  })

  it('go on beside a service that another lab has left down, because a rollback may bring out other faults', async () => {
    const flaws = [
      { at: 'misses a third', undoOf: 'memcached' },
      { at: 'reaches the lab host from there', isLatent: true }
    ]
    expect((await handIn(['pacemaker'], { flaws })).notPassed).toEqual([])
    expect((await handIn(labs, { flaws })).notPassed).toEqual(['memcached.loses-a-third fail'])
  })

  it('test Galera before HAProxy stops its writer, which may not start again', async () => {
    const flaws = [
      { at: 'Another database accepts a write', breaksCluster: true },
      { at: 'There is a table on all three', isLatent: true }
    ]
    expect((await handIn(['galera'], { flaws })).notPassed).toEqual([])
    const { notPassed } = await handIn(labs, { flaws })
    expect(notPassed).toContain('haproxy.database-fails-over fail')
    expect(notPassed).not.toContain('galera.killed-node fail')
  })

  it('repeat the reboots only for the lab that has failed, with the same victims', async () => {
    const { world, output } = await handIn(labs, { flaws: [{ ...flaws['memcached.loses-a-third'], isOnce: true }] })
    expect(world.shutdowns.slice(3)).toEqual(world.shutdowns.slice(0, 3))
    expect(output.match(/(?<=reboots once, for: ).*/g)).toEqual([labs.join(', '), 'memcached'])
  })
})

describe('a second try', () => {
  it('makes up for one missed limit', async () => {
    const flaw = { ...flaws['haproxy.api-goes-on'], isOnce: true }
    expect((await handIn(['haproxy'], { flaws: [flaw] })).notPassed).toEqual([])
  })

  it.each([
    ['galera.power-loss', flaws['galera.power-loss']],
    ['haproxy.vip-moves', { at: 'never answered at the VIP', prints: 'controller1 and controller2 at the same time' }]
  ])('is not given where %s has seen harm', async (id, flaw) => {
    expect((await handIn(labs, { flaws: [{ ...flaw, isOnce: true }] })).notPassed).toEqual([`${id} fail`])
  })

  it('of a harmless experiment meets the running cluster, because a boot could hide the mistake', async () => {
    const { notPassed } = await handIn(labs, { flaws: [{ at: 'writes a row through the VIP', isOnce: true }] })
    expect(notPassed).toContain('haproxy.row-through-vip fail')
  })

  it('gets no longer limits from a slow minute', async () => {
    const disturb = (_: number, says: string) => (says.includes('Twenty') && count++ === 0 ? 'slow minute' : undefined)
    let count = 0
    const { notPassed } = await handIn(['haproxy'], { flaws: [flaws['haproxy.api-goes-on']], disturb })
    expect(notPassed).toEqual(['haproxy.api-goes-on fail'])
  })
})

describe('a BMC that does not answer', () => {
  it('gives no verdict if the lab host loses it in every try', async () => {
    const result = await handIn(['memcached'], {
      disturb: (_, says) => (says.includes('shuts down') ? 'dead helper' : undefined)
    })
    expect([result.notPassed, regraded(result)]).toEqual([['memcached.loses-a-third error'], 'error'])
    expect(result.output).toContain("has no verdict: Quorate's own services")
  })

  it("is a failure if the learner's firewall blocks it", async () => {
    const result = await handIn(['memcached'], { flaws: [{ at: 'shuts down', exitCode: 3 }] })
    expect([result.notPassed, regraded(result)]).toEqual([['memcached.loses-a-third fail'], 'fail'])
  })
})

describe('a killed hand-in', () => {
  const disturb = (number: number) => (number === 120 ? 'kill' : undefined)

  it('goes on without its finished experiments, keeps its time, and leaves nothing behind', async () => {
    const { world, examined, startedAt } = await handIn(labs, { disturb })
    expect(world.steps.filter((says) => says.includes('stores 3000 keys'))).toHaveLength(1)
    expect(examined.at).toBe(startedAt)
    expect([world.files.has(home.handIn), world.machines.saved.get('controller1')?.size]).toEqual([false, 0])
  })

  it('is named, and then replaced, by a new one', async () => {
    const { world, output } = await handIn(labs, { disturb, beginsAgain: true })
    expect(output).toContain('was interrupted, and wrote no file')
    expect(world.steps.filter((says) => says.includes('stores 3000 keys'))).toHaveLength(2)
    expect(world.machines.saved.get('controller1')?.size).toBe(0)
  })
})

it('a hand-in tells each verdict, names controllers, and explains all points that are missing', async () => {
  const { output, grade } = await handIn(labs, { flaws: Object.values(flaws) })
  expect(output).toMatch(/^\d\d:\d\d Experiment 19 of 19: /m)
  expect(output.match(/^\d\d:\d\d (?:passed|FAILED) /gm)).toHaveLength(19)
  expect(output).toMatch(/2 in memcached: .* stores a key on controller3/)
  expect(output).not.toContain('victim')
  const lost = [...output.matchAll(/^ {2}([\d.]+) in /gm)].reduce((sum, [, points]) => sum + Number(points), 0)
  expect(grade.credit + lost).toBe(grade.possible)
})
