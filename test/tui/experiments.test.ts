import { describe, expect, it } from 'vitest'
import { isExperiment, listFactChecks } from '../../src/course/course.ts'
import { appendJournal } from '../../src/progress/journal/journal.ts'
import type { Home } from '../../src/progress/store/home.ts'
import { openStudy } from '../../src/progress/study/study.ts'
import { enterChallenge } from '../progress/journal/challenge-runs.ts'
import { Window } from './window.ts'

const heals = { lab: 'heals', course: 'experiments' } as const

/** A lab whose checks pass, with its experiment on the screen. */
const atExperiment = async (options: Parameters<typeof Window.open>[0] = {}): Promise<Window> => {
  const window = await Window.open({ ...heals, ...options })
  window.machines.outcomes = { running: 'pass' }
  await window.shows(/2\/5/, /Passed|已通过/)
  window.press('e')
  await window.shows(/What it does|它会做什么/)
  return window
}

describe('an experiment in the UI', () => {
  it('shows what it does before it runs', async () => {
    const window = await atExperiment()
    expect(window.screen.text).toMatch(/one of [34] is killed/)
    expect(window.screen.text).toContain('it runs again')
    expect(window.screen.text).toContain('Press e to run it')
    expect(window.machines.experimenting).toBeUndefined()
  })

  it('shows how far it is, and then what came of it', async () => {
    const window = await atExperiment()
    window.press('e')
    await window.waitFor(() => window.machines.experimenting !== undefined)
    window.machines.experimenting?.step()
    await window.shows(/› one of [34] is killed/, '· it runs again', /Experiment running: one of [34] is killed/)
    window.machines.experimenting?.step()
    await window.shows(/✔ one of [34] is killed/, '› it runs again')
    window.machines.experimenting?.end('pass')
    await window.shows('✔ It comes back', '5/5 points')
  })

  it('ticks only its own steps, not those of an experiment that has to run first', async () => {
    const window = await atExperiment()
    window.press('e')
    await window.waitFor(() => window.machines.experimenting !== undefined)
    const study = await openStudy(window.home, 'test/fixtures/courses/experiments')
    const own = study.current.checks.find(isExperiment)
    if (own === undefined) throw new Error('fixture')
    const other = { ...own, id: 'other', title: { en: 'Another one', 'zh-CN': '另一个' } }
    for (const _ of other.experiment) window.machines.experimenting?.step(other)
    await window.shows('First, because it needs this: Another one', '› it runs again')
    window.machines.experimenting?.step()
    await window.shows(/› one of [34] is killed/, '· it runs again')
    expect(window.screen.text).not.toContain('Another one')
  })

  it('is still passed when the program is opened again, with its time', async () => {
    const prepare = async (home: Home): Promise<void> => {
      const checks = { running: 'pass', returns: 'pass' } as const
      await appendJournal(home, { event: 'checked', lab: 'heals', outcome: 'pass', points: 5, possible: 5, checks })
    }
    const window = await Window.open({ ...heals, prepare })
    window.machines.outcomes = { running: 'pass' }
    await window.shows('2/2', 'Everything is done')
    window.press('e')
    await window.shows('✔ It comes back', '✔ passed, last on', '5/5 points')
  })

  it('keeps its pass, also after what it needs has been broken', async () => {
    const window = await atExperiment()
    window.press('e')
    await window.waitFor(() => window.machines.experimenting !== undefined)
    window.machines.experimenting?.end('pass')
    await window.shows('✔ It comes back')
    const { runs } = window.machines
    await window.waitFor(() => window.machines.runs > runs + 2)
    expect(window.screen.text).toContain('✔ It comes back')
    window.machines.outcomes = { running: 'fail', returns: 'pass' }
    await window.shows('✖ It runs')
    expect(window.screen.text).toContain('✔ It comes back')
  })

  it('holds the checks back as long as it disturbs the cluster', async () => {
    const window = await atExperiment()
    window.press('e')
    await window.waitFor(() => window.machines.experimenting !== undefined)
    const { runs } = window.machines
    for (let steps = 0; steps < 3; steps += 1) {
      window.machines.experimenting?.step()
      await window.waitFor(() => window.machines.running === 0)
    }
    expect(window.machines.runs).toBeLessThanOrEqual(runs + 1)
  })

  it('is stopped by the same key, and leaves no result', async () => {
    const window = await atExperiment()
    window.press('e')
    await window.waitFor(() => window.machines.experimenting !== undefined)
    window.machines.experimenting?.step()
    await window.shows('Experiment running')
    window.press('e')
    await window.waitFor(() => !window.screen.text.includes('Experiment running'))
    await window.shows('Press e to run it')
    expect(window.screen.text).not.toContain('✔ It comes back')
  })

  it('keeps the UI from quitting while it runs', async () => {
    const window = await atExperiment()
    window.press('e')
    await window.waitFor(() => window.machines.experimenting !== undefined)
    window.press('q')
    await window.waitFor(() => !window.screen.text.includes('What it does'))
    window.press('q')
    await window.shows('An experiment is running. Press e to stop it')
    window.machines.experimenting?.end('pass')
    await window.shows(/✔ Let it heal +2\/2/)
  })

  it('speaks Chinese, and fits into a small window', async () => {
    const window = await atExperiment({ locale: 'zh-CN', size: { columns: 80, rows: 24 } })
    window.press('e')
    await window.waitFor(() => window.machines.experimenting !== undefined)
    window.machines.experimenting?.step()
    await window.shows(/故障测试进行中：[34] 个中的一个被杀死/)
    expect(window.screen.overflows).toBe(false)
  })
})

describe('the key of the experiments', () => {
  /** All plain checks of the lab pass. */
  const atRemaining = async (): Promise<Window> => {
    const prepare = (home: Home) => enterChallenge(home, 'galera', 'build')
    const window = await Window.open({ lab: 'galera', course: 'shipped', prepare })
    const { current } = await openStudy(window.home, 'labs')
    window.machines.outcomes = Object.fromEntries(listFactChecks(current).map(({ id }) => [id, 'pass']))
    await window.shows('run its experiments with e')
    window.press('e')
    await window.shows(/run the \d remaining experiments/)
    window.press('e')
    return window
  }

  const endNext = async (window: Window, outcome: 'pass' | 'fail'): Promise<void> => {
    await window.waitFor(() => window.machines.experimenting !== undefined)
    const { experimenting } = window.machines
    window.machines.experimenting = undefined
    experimenting?.end(outcome)
  }

  it('runs all remaining experiments in turn', async () => {
    const window = await atRemaining()
    const { current } = await openStudy(window.home, 'labs')
    for (const _ of current.checks.filter(isExperiment)) await endNext(window, 'pass')
    await window.shows('run it again')
  })

  it('stops at an experiment that fails, and shows that experiment', async () => {
    const window = await atRemaining()
    await endNext(window, 'pass')
    await endNext(window, 'fail')
    await window.shows('FAILED', 'This is the result of the last run')
    expect(window.machines.experimenting).toBeUndefined()
  })
})
