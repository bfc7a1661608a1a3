import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { nodeNames } from '../../../src/base/topology.ts'
import { type ClusterFacts, evaluateChecks } from '../../../src/checks/judge/evaluate.ts'
import { type Clock, checkUntilSettled, type SettleOptions } from '../../../src/checks/judge/retry.ts'
import type { FactCheck } from '../../../src/course/schema/check.ts'
import { absent, check, given, solved, unknown } from './facts.ts'

/** Time that passes when somebody sleeps, and with each look. */
const clockOf = (): Clock & { time: number } => ({
  time: 0,
  now() {
    return this.time
  },
  async sleep(milliseconds, signal) {
    signal.throwIfAborted()
    this.time += milliseconds
  }
})

/** The facts of a system that changed so long ago, in seconds, when the first look is taken. */
const changed = (facts: ClusterFacts, secondsAgo: number): ClusterFacts =>
  nodeNames.reduce((all, node) => given(all, node, {}, secondsAgo), facts)

const run = async (
  checks: readonly FactCheck[],
  factsAt: (milliseconds: number) => ClusterFacts,
  slowness = 1,
  signal = new AbortController().signal,
  isEnough?: SettleOptions['isEnough'],
  lookTakes = 50
) => {
  const clock = clockOf()
  let looks = 0
  let explanations = 0
  const settled = await checkUntilSettled({
    collect: async () => {
      looks += 1
      clock.time += lookTakes
      const facts = factsAt(clock.time)
      return {
        facts,
        explained: async () => {
          explanations += 1
          return facts
        }
      }
    },
    evaluate: (facts) => evaluateChecks(checks, facts, {}),
    clock,
    slowness,
    signal,
    ...(isEnough === undefined ? {} : { isEnough })
  })
  return {
    looks,
    explanations,
    time: clock.time,
    outcomes: settled.judgements.map(({ outcome }) => outcome),
    knownAfter: settled.knownAfter
  }
}

const active = check('active', { 'memcached.active': true }, { within: 5000 })
const bound = check('bound', { 'memcached.bound': 'management' }, { needs: ['active'] })
const stopped = given(solved, 'controller1', { 'memcached.active': false })

describe('a look after the first', () => {
  it('asks for what is not right yet, and keeps what was', async () => {
    const clock = clockOf()
    const asked: string[] = []
    const half = given(changed(solved, 0), 'controller1', { 'memcached.active': false })
    const other = check('other', { 'host.distribution': 'debian' })
    const { judgements } = await checkUntilSettled({
      collect: async (checks) => {
        asked.push(checks === 'all' ? 'all' : checks.map(({ id }) => id).join())
        clock.time += 50
        const whole = asked.length < 3 ? half : solved
        const onlyMemcached = nodeNames.map((node) => [node, { memcached: whole[node].memcached }] as const)
        const facts = checks === 'all' ? whole : (Object.fromEntries(onlyMemcached) as ClusterFacts)
        return { facts, explained: async () => facts }
      },
      evaluate: (facts) => evaluateChecks([active, bound, other], facts, {}),
      clock,
      slowness: 1,
      signal: new AbortController().signal
    })
    // A check that has failed has to pass three times.
    expect(asked).toEqual(['all', 'active,bound', 'active,bound', 'active', 'active'])
    expect(judgements.map(({ outcome }) => outcome)).toEqual(['pass', 'pass', 'pass'])
  })
})

describe('what is wrong', () => {
  it('is told at once where nothing has changed for long', async () => {
    expect(await run([active, bound], () => changed(stopped, 60))).toMatchObject({
      looks: 1,
      outcomes: ['fail', 'blocked']
    })
  })

  it('is waited for where something has just changed, as long as the check allows', async () => {
    const result = await run([active, bound], (time) => changed(time < 2000 ? stopped : solved, time / 1000))
    expect(result.outcomes).toEqual(['pass', 'pass'])
    expect(result.time).toBeGreaterThanOrEqual(2000)
    expect(result.time).toBeLessThan(4500)
    expect(Math.min(...result.knownAfter)).toBeLessThan(3200)
  })

  it('is not waited for where systemd has given up the service', async () => {
    const failed = given(stopped, 'controller1', { 'memcached.activeState': 'failed' })
    expect(await run([active], (time) => changed(failed, time / 1000))).toMatchObject({ looks: 1, outcomes: ['fail'] })
    // Pacemaker starts services that are not enabled.
    const disabled = given(failed, 'controller1', { 'memcached.enabled': false })
    const result = await run([active], (time) => changed(time < 2000 ? disabled : solved, time / 1000))
    expect(result.outcomes).toEqual(['pass'])
  })

  it('is explained when the waiting begins and when it ends, and not at each look', async () => {
    const result = await run([active], (time) => changed(stopped, time / 1000))
    expect(result).toMatchObject({ explanations: 2, outcomes: ['fail'] })
    expect(result.looks).toBeGreaterThan(3)
  })

  it('is looked at less often where a look takes long, and after three seconds at the latest', async () => {
    const waiting = (lookTakes: number) =>
      run([active], (time) => changed(stopped, time / 1000), 1, undefined, undefined, lookTakes)
    expect((await waiting(700)).looks).toBeLessThan((await waiting(50)).looks)
    // Looks of a second, and a pause of two seconds between them, for five seconds.
    expect((await waiting(1000)).looks).toBe(3)
    expect((await waiting(4000)).time).toBeLessThan(2 * 4000 + 3001)
  })

  it('is waited for where it is on its way, and not where nobody has begun', async () => {
    const facts = (time: number) => changed(time < 2000 ? stopped : solved, time / 1000)
    const onItsWay = { ...active, underWay: { 'memcached.active': false } }
    expect((await run([onItsWay], facts)).outcomes).toEqual(['pass'])
    const notBegun = { ...active, on: ['controller1' as const], notBegun: { 'memcached.active': false } }
    expect(await run([notBegun], facts)).toMatchObject({ looks: 1, outcomes: ['not-yet'] })
  })

  it('counts from the change, not from the first look', async () => {
    const result = await run([active], (time) => changed(stopped, 4 + time / 1000))
    expect(result.outcomes).toEqual(['fail'])
    expect(result.time).toBeGreaterThan(900)
    expect(result.time).toBeLessThan(2200)
    expect(result.knownAfter).toEqual([50])
  })

  it('may come from a change on another controller', async () => {
    const facts = (time: number) => given(changed(stopped, 60), 'controller3', {}, time / 1000)
    expect((await run([active], facts)).time).toBeGreaterThan(4000)
  })

  it('is not waited for where the system changes for ever', async () => {
    const result = await run([active], () => changed(stopped, 0))
    expect(result.outcomes).toEqual(['fail'])
    expect(result.time).toBeLessThan(6500)
  })

  it('is not waited for where the check allows no time, or another system changed', async () => {
    expect((await run([check('now', { 'memcached.active': true })], () => changed(stopped, 0))).looks).toBe(1)
    const wrong = given(changed(solved, 60), 'controller1', { 'memcached.active': false }, 60)
    expect((await run([active], () => wrong)).looks).toBe(1)
  })

  it('is granted more time on a slow machine, and none where nobody wants to wait', async () => {
    expect((await run([active], (time) => changed(stopped, time / 1000), 3)).time).toBeGreaterThan(14_000)
    expect((await run([active], () => changed(stopped, 0), 0)).looks).toBe(1)
  })
})

describe('what is not there yet, or could not be looked at', () => {
  it('is not waited for', async () => {
    expect((await run([active], () => absent(changed(solved, 0), 'controller1', 'memcached'))).looks).toBe(1)
  })

  it('is asked once more after a time-out, which a busy lab host causes', async () => {
    expect((await run([active], () => unknown(changed(solved, 0), 'controller1', 'time-out'))).looks).toBe(2)
  })
})

it('waiting ends when it is enough twice in a row, and not when it was so for a moment', async () => {
  const isEnough = (judgements: readonly { outcome: string }[]) => judgements[0]?.outcome === 'fail'
  const failing = await run([active], () => changed(stopped, 0), 1, undefined, isEnough)
  expect(failing).toMatchObject({ looks: 2, explanations: 1, outcomes: ['fail'] })
  const facts = (time: number) =>
    changed(
      time < 100 ? stopped : time < 1000 ? given(solved, 'controller2', { 'memcached.active': false }) : stopped,
      0
    )
  const isFirst = (judgements: readonly { nodes: readonly { outcome: string }[] }[]) =>
    judgements[0]?.nodes[0]?.outcome === 'fail'
  const later = await run([active], facts, 1, undefined, isFirst)
  expect(later.time).toBeGreaterThan(1000)
})

it('waiting ends when somebody interrupts', async () => {
  const abort = new AbortController()
  const facts = () => {
    abort.abort()
    return changed(stopped, 0)
  }
  await expect(run([active], facts, 1, abort.signal)).rejects.toThrow()
})

describe('what is known before the first wait', () => {
  const tellBeforeWait = async (factsAt: (milliseconds: number) => ClusterFacts): Promise<readonly string[]> => {
    const clock = clockOf()
    const told: string[] = []
    await checkUntilSettled({
      collect: async () => {
        clock.time += 50
        const facts = factsAt(clock.time)
        return { facts, explained: async () => facts }
      },
      evaluate: (facts) => evaluateChecks([active], facts, {}),
      clock,
      slowness: 1,
      signal: new AbortController().signal,
      onWait: ({ judgements }) => told.push(`${clock.time} ${judgements.map(({ outcome }) => outcome).join()}`)
    })
    return told
  }

  it('is told once, after the first look', async () => {
    expect(await tellBeforeWait(() => changed(stopped, 0))).toEqual(['50 fail'])
  })

  it('is not told where there is nothing to wait for', async () => {
    expect(await tellBeforeWait(() => solved)).toEqual([])
    expect(await tellBeforeWait(() => changed(stopped, 3600))).toEqual([])
  })
})

describe('a check that comes and goes', () => {
  const active = check('active', { 'memcached.active': true }, { within: 5000 })
  const failing = changed(given(solved, 'controller1', { 'memcached.active': false }), 0)
  const settleOver = (pattern: string, more: Partial<SettleOptions> = {}) => {
    let runs = 0
    return checkUntilSettled({
      collect: async () => {
        const facts = pattern[runs++ % pattern.length] === '+' ? changed(solved, 0) : failing
        return { facts, explained: async () => facts }
      },
      evaluate: (facts) => evaluateChecks([active], facts, {}),
      clock: clockOf(),
      slowness: 1,
      signal: new AbortController().signal,
      ...more
    })
  }

  it.each(['-+', '-++', '--+-++'])(
    'does not end green where it goes %s, and says how often it failed',
    async (pattern) => {
      const [judgement] = (await settleOver(pattern)).judgements
      expect(judgement?.outcome).toBe('fail')
      expect(judgement?.tally?.failed).toBeGreaterThan(1)
      expect(judgement?.tally?.runs).toBeGreaterThan(judgement?.tally?.failed ?? 0)
    }
  )

  it('ends green where it has settled', async () => {
    expect((await settleOver(`-+-${'+'.repeat(20)}`)).judgements).toMatchObject([{ outcome: 'pass' }])
  })

  it('is not shown as red while the cluster recovers from a snapshot, also where nothing else is waited for', async () => {
    const told: unknown[] = []
    const more = {
      slowness: 0,
      recovery: { checks: [active], until: 20_000 },
      onWait: (seen: unknown) => told.push(seen)
    }
    expect((await settleOver('---+', more)).judgements).toMatchObject([{ outcome: 'pass' }])
    expect(told).toEqual([])
    expect((await settleOver('-', more)).judgements).toMatchObject([{ outcome: 'fail' }])
  })
})

describe('for a learner who waits', () => {
  const running = check('running', { 'memcached.active': true }, { within: 120_000 })
  const starting = given(stopped, 'controller1', { 'memcached.activeState': 'activating' })
  const wait = async (factsAt: (milliseconds: number) => ClusterFacts, checks = [running], slowness = 1) => {
    const clock = clockOf()
    const { judgements, progress } = await checkUntilSettled({
      collect: async () => {
        clock.time += 50
        const facts = factsAt(clock.time)
        return { facts, explained: async () => facts }
      },
      evaluate: (facts) => evaluateChecks(checks, facts, {}),
      clock,
      slowness,
      patience: 30_000,
      signal: new AbortController().signal
    })
    return { time: clock.time, outcome: judgements[0]?.outcome, progress: progress[0] }
  }

  it('a failure without a sign of progress is final five seconds after the change', async () => {
    const result = await wait((time) => changed(stopped, time / 1000))
    expect(result).toMatchObject({ outcome: 'fail', progress: { kind: 'time-left' } })
    expect(result.time).toBeLessThan(6100)
  })

  it('a unit that starts is waited for', async () => {
    const result = await wait((time) => changed(time < 20_000 ? starting : solved, time / 1000))
    expect(result).toMatchObject({ outcome: 'pass', progress: undefined })
  })

  it.each([1, 20])('the waiting ends after 30 s with what still starts, at a slowness of %d', async (slowness) => {
    const result = await wait((time) => changed(starting, time / 1000), [running], slowness)
    expect(result.progress).toEqual({ kind: 'start', system: 'memcached', nodes: ['controller1'] })
    expect(result.time).toBeGreaterThan(29_000)
    expect(result.time).toBeLessThanOrEqual(30_000)
  })

  it('a service that keeps crashing does not pass, whatever its rhythm, and the waiting ends in time', async () => {
    const rhythm = fc.record({ down: fc.integer({ min: 1100, max: 6000 }), up: fc.integer({ min: 100, max: 2000 }) })
    await fc.assert(
      fc.property(rhythm, async ({ down, up }) => {
        let samples = ''
        const { outcome, time } = await wait((now) => {
          const isUp = now % (down + up) >= down
          samples += isUp ? '+' : '-'
          return changed(isUp ? solved : starting, 0)
        })
        expect(time).toBeLessThanOrEqual(30_001)
        // Otherwise no sample has shown a crash.
        fc.pre(samples.includes('+-'))
        expect(outcome, samples).toBe('fail')
      }),
      { seed: 1 }
    )
  })

  it('a service that stays up in the end passes, whatever it did in its first 15 s', async () => {
    await fc.assert(
      fc.property(fc.array(fc.boolean(), { maxLength: 15, size: 'max' }), async (isDown) => {
        const { outcome } = await wait((now) => changed(isDown[Math.floor(now / 1000)] ? starting : solved, 0))
        expect(outcome).toBe('pass')
      }),
      { seed: 1 }
    )
  })

  it('a unit that ends again and again is not starting', async () => {
    const looping = given(starting, 'controller1', { 'memcached.restarts': 3 })
    expect((await wait(() => changed(looping, 10))).time).toBe(50)
  })

  it('a state transfer on another controller is progress', async () => {
    const synced = check('synced', { 'galera.localState': 'Synced' }, { within: 60_000, on: ['controller1'] })
    const inState = (localState: string) => {
      const facts = { kind: 'known', facts: { localState, desynced: false }, changedSecondsAgo: 10 } as const
      return { galera: { facts, evidence: {} } }
    }
    const all = { controller1: inState('Initialized'), controller2: inState('Donor/Desynced'), controller3: {} }
    expect((await wait(() => all, [synced])).progress).toMatchObject({ kind: 'state-transfer', nodes: ['controller2'] })
  })

  it.each([
    ['selected', '377', 'measurement'],
    ['unusable', '3', 'measurement'],
    ['unusable', '377', 'time-left'],
    ['unreachable', '0', 'time-left']
  ])(
    'a chronyd on its own clock whose source is %s with reach %s shows: %s',
    async (sourceState, sourceReach, kind) => {
      const follows = check('follows', { 'chrony.reference': 'time-source' }, { within: 60_000 })
      const facts = {
        kind: 'known',
        facts: { sourceState, sourceReach, reference: 'own-clock' },
        changedSecondsAgo: 10
      } as const
      const one = { chrony: { facts, evidence: {} } }
      const all = { controller1: one, controller2: one, controller3: one }
      expect((await wait(() => all, [follows])).progress).toMatchObject({ kind })
    }
  )

  it('a thing whose last change is unknown is not waited for', async () => {
    const port = check('port', { 'port(80).listening': true }, { within: 60_000 })
    const facts = { kind: 'known', facts: { listening: false }, changedSecondsAgo: 0, isUndated: true } as const
    const closed = { 'port(80)': { facts, evidence: {} } }
    const all = { controller1: closed, controller2: closed, controller3: closed }
    expect(await wait(() => all, [port])).toEqual({ time: 50, outcome: 'fail', progress: { kind: 'time-left' } })
    expect((await run([port], () => all)).time).toBeGreaterThan(59_000)
  })
})
