import { describe, expect, it } from 'vitest'
import { appendJournal } from '../../src/progress/journal/journal.ts'
import { writeCurrentDrill } from '../../src/progress/store/drill.ts'
import { removeFile } from '../../src/progress/store/files.ts'
import type { Home } from '../../src/progress/store/home.ts'
import { acquireLock } from '../../src/progress/store/lock.ts'
import { appendLog } from '../../src/testbed/drills/log-file.ts'
import { findRecording, isOfDrill, writeRecording } from '../../src/testbed/drills/recordings.ts'
import { readClusterState } from '../../src/testbed/live/cluster-state.ts'
import { recorded, requests } from '../checks/drills/recorded.ts'
import { liveStateOf } from '../testbed/live/clusters.ts'
import { key, Window, type WindowOptions } from './window.ts'

/** The files of a running drill. This process stands for its recorder. */
const running = async (home: Home, more = {}): Promise<void> => {
  const draw = { seed: 'seed', attempt: 0 }
  await acquireLock(home.drillLock, 'test')
  await appendLog(home, [
    { entry: 'mark', at: 3000, name: 'fault' },
    ...requests(0, 10, (index) => (index < 30 ? 'answered' : 'failed')),
    { entry: 'command', at: 5000, node: 'controller1', text: 'ss -tn' }
  ])
  await writeCurrentDrill(home, {
    run: '0000abcd',
    name: 'api-trouble',
    phase: 'running',
    operations: ['api'],
    draw,
    kept: {},
    startedAt: 0,
    ...more
  })
}

const atDrills = async (options: WindowOptions = {}): Promise<Window> => {
  const window = await Window.open({ course: 'shipped', ...options })
  await window.shows(/OpenStack/)
  window.press('d')
  return window
}

describe('drills in the UI', () => {
  it('say whether a run counts, ask before they begin, and then show the symptom', async () => {
    const window = await atDrills()
    window.drills.begin = async () => void (await running(window.home))
    await window.shows(/The API fails or is slow +needs memcached, haproxy/)
    window.press(key.enter)
    await window.shows('not passed these labs yet: memcached, haproxy', 'This run is practice.', 'Begin?')
    window.press(key.enter)
    await window.shows('The dashboard was unusable', /ask the API +===xxxxxxx/, 'Outage so far: 7.0 s.')
  })

  it('offer no shift before the labs of a drill are passed', async () => {
    const window = await atDrills()
    window.press('o')
    await window.shows('A shift takes its incidents from drills whose labs')
  })

  it('begin an incident of a drill whose labs are passed, and do not tell the drill', async () => {
    const window = await atDrills({ prepare: (home) => appendJournal(home, { event: 'passed', lab: 'rabbitmq' }) })
    const begun: string[] = []
    window.drills.begin = async ({ drill, incident }) => {
      begun.push(drill.id)
      await running(window.home, { incident: { number: incident?.number, reportedAt: 0 } })
    }
    window.press('o')
    await window.shows('On call: incident 1 of 3', 'New to you: 7.', 'Begin?')
    window.press(key.enter)
    await window.shows('On call: incident 1 of 3', 'The dashboard was unusable')
    expect(window.screen.text).not.toContain('The API fails or is slow')
    expect(begun).toEqual(['stuck-messages'])
  })

  it('take keys that are pressed while their list is still loading', async () => {
    const window = await atDrills()
    window.press(key.down, key.up, key.enter)
    await window.shows('The API fails or is slow', 'Begin?')
  })

  it('lead to the lab of a check that does not pass', async () => {
    const window = await atDrills()
    const red = {
      id: 'galera.synced',
      task: 'x',
      title: 'All are synced',
      outcome: 'fail',
      points: 0,
      possible: 1,
      durationMs: 1
    } as const
    window.drills.begin = async () => red
    await window.shows('The API fails or is slow')
    window.press(key.enter, key.enter)
    await window.shows(/^.*Galera.*\d+\/\d+/, 'not healthy enough', 'All are synced')
  })

  it('take an answer question by question, with a command of the learner as evidence', async () => {
    const window = await atDrills({ prepare: running })
    await window.shows('Outage so far')
    window.press('f')
    await window.shows('Press a to answer.')
    window.press('a', key.enter, key.down, key.enter, key.down, key.enter, key.enter, key.enter)
    await window.shows(
      'suffer? The cache (memcached)',
      'controllers? controller2',
      'A server does not answer',
      'shows it? ss -tn'
    )
  })

  it('end in the review, which shows during the rollback and takes notes', async () => {
    const window = await atDrills({ prepare: running })
    const rollback = Promise.withResolvers<void>()
    window.drills.end = async ({ onJudged }) => {
      const recording = recorded('shallow-check.restart-haproxy', { end: 'given-up' })
      await writeRecording(window.home, recording)
      onJudged?.(recording)
      await rollback.promise
      await removeFile(window.home.drill)
      return recording
    }
    await window.shows('Outage so far')
    window.press('x', key.enter)
    await window.shows('Given up.', '10 of 100 points', 'being rolled back')
    rollback.resolve()
    window.press('n', 'I restarted, quickly.', key.enter)
    await window.shows('Your notes', 'I restarted, quickly.', 'PgUp')
    expect((await findRecording(window.home, undefined, isOfDrill)).notes).toBe('I restarted, quickly.')
  })

  it('show the picture of the cluster only in the replay of their review', async () => {
    const step = { picture: readClusterState(liveStateOf())!.picture, text: { en: 'The cause.', 'zh-CN': '原因。' } }
    const window = await atDrills({
      prepare: (home) => running(home).then(() => appendLog(home, [{ entry: 'step', at: 4000, ...step }]))
    })
    window.drills.end = async ({ onJudged }) => {
      const recording = recorded('shallow-check.restart-haproxy', { end: 'given-up' })
      await writeRecording(window.home, recording, [{ at: 0, ...step }])
      onJudged?.(recording)
      await removeFile(window.home.drill)
      return recording
    }
    await window.shows('Outage so far')
    expect(window.screen.text).not.toMatch(/The cause|votes/)
    window.press('x', key.enter)
    await window.shows('Given up.', 'F replay')
    window.press('F')
    await window.shows('The cause.', '3/3 votes', 'requests', 'step 1 of')
    window.press('q')
    await window.shows('Given up.')
  })

  it('notice a drill that has ended elsewhere', async () => {
    const window = await atDrills({ prepare: running })
    await window.shows('Outage so far')
    await removeFile(window.home.drill)
    await window.shows('The drill has ended outside of this window.', 'Logins fail')
  })

  it.each([
    [{ columns: 60, rows: 16 }, 'en', false],
    [{ columns: 80, rows: 24 }, 'zh-CN', true],
    [{ columns: 120, rows: 36 }, 'en', true]
  ] as const)('keep the timeline above a shell in %o, %s', async (size, locale, unicode) => {
    const window = await atDrills({ prepare: running, size, locale, unicode })
    await window.shows('===xxxxxxx')
    const { scrolled } = window.screen
    window.press('2')
    await window.waitFor(() => window.machines.shells.length === 1)
    window.machines.shells[0]?.print('controller2:~# ')
    await window.shows('controller2:~#', '===xxxxxxx')
    window.press('x')
    await window.waitFor(() => window.machines.shells[0]?.received === 'x')
    expect([window.screen.overflows, window.screen.scrolled]).toEqual([false, scrolled])
    if (!unicode) expect(window.screen.text).toMatch(/^[\n -~]*$/)
  })

  it('tell a screen reader the numbers in place of the timeline', async () => {
    const window = await atDrills({ prepare: running, looks: { spoken: true } })
    await window.shows('Outage so far: 7.0 s. Failing or slow now: ask the API.')
    expect(window.screen.text).not.toContain('xxx')
  })
})
