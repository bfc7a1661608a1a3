import { describe, expect, it } from 'vitest'
import { noLiveState } from '../../src/testbed/live/live-state.ts'
import { key, Window } from './window.ts'

const withCause = (message: string) => ({ diagnoses: [{ code: 'cause', message }] })

/** The checks run only when something asks for a run. */
const atFailure = async (): Promise<Window> => {
  const window = await Window.open({ lab: 'quorum', pause: 600_000 })
  window.machines.outcomes = { debian: 'fail', bound: 'pass' }
  window.machines.more = withCause('The first cause.')
  await window.shows('✖ Debian')
  window.press(key.enter)
  await window.shows('The first cause.')
  return window
}

const holdChecks = (window: Window): (() => void) => {
  const { promise, resolve } = Promise.withResolvers<void>()
  window.machines.hold = promise
  return resolve
}

describe('a result of the checks', () => {
  it('shows its age and no cause after a command, until the next run has ended', async () => {
    const window = await atFailure()
    const release = holdChecks(window)
    window.machines.live.become({ ...noLiveState, activeAt: 1 })
    await window.shows(/The results are \d+ s old/)
    expect(window.screen.text).not.toContain('The first cause.')
    window.machines.more = withCause('The second cause.')
    release()
    await window.shows('The second cause.')
    expect(window.screen.text).not.toContain('s old')
  })

  it('stays outdated if a command has ended during its run', async () => {
    const window = await atFailure()
    const releaseFirst = holdChecks(window)
    window.press('r')
    await window.waitFor(() => window.machines.running === 1)
    const { runs } = window.machines
    const releaseSecond = holdChecks(window)
    window.press('r', key.right, key.left, 'z')
    await window.waitFor(() => !window.screen.text.includes('Cluster'))
    releaseFirst()
    await window.waitFor(() => window.machines.runs > runs)
    expect(window.screen.text).not.toContain('The first cause.')
    releaseSecond()
    await window.shows('The first cause.')
  })

  it('is shown with its new causes while the machine is overloaded and another check is doubtful', async () => {
    const window = await atFailure()
    window.machines.live.become({ ...noLiveState, isOverloaded: true })
    window.machines.outcomes = { debian: 'fail', bound: 'fail' }
    window.machines.more = withCause('The second cause.')
    window.press('r')
    await window.shows('The second cause.', '? memcached listens')
  })
})

it('the list of actions shows a hidden pane again', async () => {
  const window = await Window.open({ lab: 'quorum' })
  await window.shows('Lesson', 'Look around')
  window.press('x')
  await window.waitFor(() => !window.screen.text.includes('Lesson'))
  window.press(':', 'all panes', key.enter)
  await window.shows('Lesson')
})
