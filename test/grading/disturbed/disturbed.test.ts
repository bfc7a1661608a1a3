// biome-ignore-all assist/source/organizeImports: the first import replaces modules
import { handIn, home } from './in-memory.ts'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { toOutcome } from '../../../src/checks/judge/experiment.ts'
import { judgeRecordedExperiment } from '../../../src/checks/judge/recorded-experiment.ts'
import { isExperiment } from '../../../src/course/course.ts'
import type { JournalLine } from '../../../src/progress/journal/journal.ts'
import { disturbances, type Flaw, type World } from './world.ts'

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

type HandedIn = Awaited<ReturnType<typeof handIn>>
const endOfRegrade = ({ examined: { labs, evidence, study } }: HandedIn) =>
  judgeRecordedExperiment(labs[0]!.checks.find(isExperiment)!, evidence.experiments[0]!, study.values)!
const regraded = (result: HandedIn) => toOutcome(endOfRegrade(result))

describe.each(disturbances)('a hand-in with a %s at random steps', (disturbance) => {
  const scenarios = fc.tuple(step, step)
  const at = (steps: readonly number[]) => (number: number) => (steps.includes(number) ? disturbance : undefined)

  it('gives a right setup all points', () =>
    fc.assert(
      fc.property(scenarios, async (steps) => {
        const { notPassed, world } = await handIn(labs, { disturb: at(steps) })
        expect(notPassed).toEqual([])
        expect(world.steps.length).toBeGreaterThanOrEqual(Math.max(...steps))
      }),
      random
    ))

  it('takes from a wrong setup the points of its flaws, and no others', () =>
    fc.assert(
      fc.property(scenarios, async (steps) => {
        const { notPassed } = await handIn(labs, { flaws: Object.values(flaws), disturb: at(steps) })
        // A flaw has no verdict if a disturbance of another lab has caused a rollback before its first try.
        expect(notPassed.map((result) => result.replace(/error$/, 'fail'))).toEqual(failures)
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

describe('a database that cannot start again on controller3', () => {
  const flaws = [
    { at: 'controller3 comes back by itself', breaksCluster: true },
    { at: 'The same database answers at the VIP', isLatent: true }
  ]

  it('leaves HAProxy without a verdict, because Galera has made a rollback necessary, and names the command', async () => {
    const { notPassed, output, examined } = await handIn(labs, { flaws })
    expect(notPassed).toEqual([
      'galera.killed-node fail',
      'haproxy.database-fails-over error',
      'haproxy.vip-moves blocked'
    ])
    expect(output).toMatch(/haproxy has no verdict, .* quorate submit haproxy$/m)
    expect(output).not.toContain('galera has no verdict')
    const check = examined.labs
      .at(-1)
      ?.checks.filter(isExperiment)
      .find(({ id }) => id === 'database-fails-over')
    const record = examined.evidence.experiments.find((one) => one.check === 'haproxy.database-fails-over')
    expect(judgeRecordedExperiment(check!, record!, examined.study.values)).toMatchObject({ excuse: 'other-lab' })
  })

  it('costs HAProxy nothing when it is handed in alone', async () => {
    expect((await handIn(['haproxy'], { flaws })).notPassed).toEqual([])
  })

  it('does not turn a true failure of HAProxy into a pass, and HAProxy alone gets its verdict', async () => {
    const both = [flaws[0]!, { at: 'Another database accepts a write' }]
    expect((await handIn(labs, { flaws: both })).notPassed).toContain('haproxy.database-fails-over error')
    expect((await handIn(['haproxy'], { flaws: both })).notPassed).toContain('haproxy.database-fails-over fail')
  })

  it('excuses no harm', async () => {
    const harm = { at: 'never answered at the VIP', prints: 'controller1 and controller2 at the same time' }
    expect((await handIn(labs, { flaws: [flaws[0]!, harm] })).notPassed).toContain('haproxy.vip-moves fail')
  })
})

describe('a second try', () => {
  it('makes up for one missed limit, and is named in the submission', async () => {
    const flaw = { ...flaws['haproxy.api-goes-on'], isOnce: true }
    const { notPassed, examined } = await handIn(['haproxy'], { flaws: [flaw] })
    expect(notPassed).toEqual([])
    expect(examined.evidence.experiments.filter(({ wasRepeated }) => wasRepeated)).toMatchObject([
      { check: 'haproxy.api-goes-on' }
    ])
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

  const countFirstSteps = ({ steps }: World) => steps.filter((says) => says.includes('stores 3000 keys')).length

  it('goes on with --yes, and says so', async () => {
    const { world, examined, startedAt, output } = await handIn(labs, { disturb, afterKill: { yes: true } })
    expect([examined.at, countFirstSteps(world)]).toEqual([startedAt, 1])
    expect(output).toMatch(/was interrupted.*--discard.*About \d+ min are left/s)
  })

  it('keeps its time and its state after an update, and repeats its experiments', async () => {
    const afterKill = { yes: true, isCourseEdited: true }
    const { world, examined, startedAt, notPassed } = await handIn(labs, { disturb, afterKill })
    expect([examined.at, countFirstSteps(world), notPassed]).toEqual([startedAt, 2, []])
  })

  it.each([
    ['--discard', { discard: true }],
    ['other labs and --yes', { labs: ['memcached'], yes: true }]
  ])('is replaced with %s, after a warning', async (_, afterKill) => {
    const { world, output, examined, startedAt } = await handIn(labs, { disturb, afterKill })
    expect(output).toMatch(/A new hand-in discards it, with its start.*Grading \d lab/s)
    expect([examined.at > startedAt, countFirstSteps(world)]).toEqual([true, 2])
    expect(world.machines.saved.get('controller1')?.size).toBe(0)
  })

  it.each([[labs], [['memcached']]])('is kept where nobody can be asked: submit %j', (named) =>
    expect(handIn(labs, { disturb, afterKill: { labs: named } })).rejects.toMatchObject({ code: 'needs-yes' })
  )

  it('outlasts a hand-in of questions, without a warning', async () => {
    const { world, output } = await handIn(labs, { disturb, afterKill: { labs: ['concepts'] } })
    expect([world.files.has(home.handIn), output.includes('discards')]).toEqual([true, false])
  })
})

describe('a hand-in that ends before it has saved the controllers', () => {
  const checked = (lab: string, checks: Record<string, 'pass' | 'fail'>) =>
    ({ event: 'checked', lab, outcome: 'fail', points: 0, possible: 0, checks }) as const
  const lastResult = ({ world }: HandedIn) =>
    (world.files.get('journal') as JournalLine[]).filter((line) => line.event === 'checked').at(-1)

  it('goes on with the start that it has announced, and its results say when the state was saved', async () => {
    const restarted = [checked('memcached', { running: 'fail' }), checked('galera', { 'killed-node': 'fail' })]
    const result = await handIn(['memcached'], { afterFailedSave: restarted })
    expect(result.output).toMatch(/The start of this hand-in is .*Run: quorate submit memcached --resume/s)
    expect([result.examined.at, result.notPassed]).toEqual([result.startedAt, []])
    expect(Date.parse(lastResult(result)?.savedAt ?? '') - Date.parse(result.startedAt)).toBeGreaterThanOrEqual(
      3_600_000
    )
    expect(result.world.files.has(home.handIn)).toBe(false)
  })

  it('starts anew if an experiment of its labs has failed since', async () => {
    const result = await handIn(['memcached'], { afterFailedSave: [checked('memcached', { 'loses-a-third': 'fail' })] })
    expect(result.output).toContain('so this hand-in starts now')
    expect(Date.parse(result.examined.at) - Date.parse(result.startedAt)).toBeGreaterThanOrEqual(3_600_000)
    expect(lastResult(result)?.savedAt).toBeUndefined()
  })
})

describe('a port of the lab host that another program has', () => {
  const flaw = { at: 'misses a third' }

  it.each(['time', 'bmc', 'pager', 'store'] as const)('excuses no step that does without it: %s', async (blocked) => {
    const { notPassed, output } = await handIn(['memcached'], { blocked, flaws: [flaw] })
    expect(notPassed).toEqual(['memcached.loses-a-third fail'])
    expect(output).not.toContain('at no cost')
  })

  it('is named at the start and in the result of a step that needs it', async () => {
    const result = await handIn(['memcached'], { blocked: 'bmc' })
    expect([result.notPassed, regraded(result)]).toEqual([['memcached.loses-a-third error'], 'error'])
    expect(result.output).toMatch(
      /port 8443.*Grading 1 lab.*has no verdict: the virtual BMC cannot listen on port 8443/s
    )
  })

  it('is not mentioned where no check needs it', async () => {
    const { notPassed, output } = await handIn(['memcached'], { blocked: 'store' })
    expect([notPassed, output.includes('8912')]).toEqual([[], false])
  })
})

describe('a hand-in on a busy machine', () => {
  it('names the programs at the start, and corrects its estimate before each repeat', async () => {
    const { output } = await handIn(['memcached'], { isBusy: true, flaws: [{ at: 'misses a third' }] })
    expect(output).toMatch(/ffmpeg \(80 %\).*it takes \d+ to \d+ min.*Grading 1 lab/s)
    expect(output.match(/About \d+ min (?:is|are) left/g)).toHaveLength(2)
  })

  it('shows the failed step of an experiment without a verdict, also to the instructor', async () => {
    const result = await handIn(['memcached'], {
      isBusy: true,
      flaws: [{ at: 'misses a third', prints: '90 % missing' }]
    })
    expect(result.output).toMatch(/has no verdict: other programs overloaded .*misses a third.*90 % missing/)
    expect(endOfRegrade(result)).toMatchObject({ excuse: 'overload', lastFailure: { stepsPassed: 2 } })
  })

  it('does not forget lost data', async () => {
    const lost = { ...flaws['galera.power-loss'], isOnce: true }
    expect((await handIn(['galera'], { isBusy: true, flaws: [lost] })).notPassed).toEqual(['galera.power-loss fail'])
  })
})

it('a hand-in tells each verdict, names controllers, and explains all points that are missing', async () => {
  const { output, grade } = await handIn(labs, { flaws: Object.values(flaws) })
  // The simulated clock runs on while a busy machine reads files, so the times may have hours.
  expect(output).toMatch(/^[\d:]+ Experiment 19 of 19: /m)
  expect(output.match(/^[\d:]+ (?:passed|FAILED) /gm)).toHaveLength(19)
  expect(output).toMatch(/2 in memcached: .* stores a key on controller3/)
  expect(output).not.toContain('victim')
  const lost = [...output.matchAll(/^ {2}([\d.]+) in /gm)].reduce((sum, [, points]) => sum + Number(points), 0)
  expect(grade.credit + lost).toBe(grade.possible)
})
