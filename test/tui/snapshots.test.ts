import { describe, expect, it } from 'vitest'
import { callError, environmentError, Interrupted } from '../../src/base/errors.ts'
import type { Job } from '../../src/base/job.ts'
import type { Locale } from '../../src/i18n/messages.ts'
import { appendJournal } from '../../src/progress/journal/journal.ts'
import type { Home } from '../../src/progress/store/home.ts'
import { createManifest, readManifest, type SavedSnapshot, writeManifest } from '../../src/progress/store/manifest.ts'
import { writePending } from '../../src/progress/store/pending.ts'
import { key, Window, type WindowOptions } from './window.ts'

const machine = { machineId: 'a', hostName: 'b', services: [], health: {} }

const liveStateOf = (name: string, lab?: string): SavedSnapshot => ({
  name,
  key: `s-${name}`,
  createdAt: new Date(Date.now() - 60_000).toISOString(),
  ...(lab === undefined ? {} : { lab }),
  machines: { controller1: machine, controller2: machine, controller3: machine }
})

/** Stores new snapshots as `actOnSnapshot` does. */
const keep = async (home: Home, ...snapshots: readonly SavedSnapshot[]): Promise<void> => {
  const manifest = (await readManifest(home)) ?? createManifest('lxd', '10.77')
  await writeManifest(home, { ...manifest, snapshots: [...manifest.snapshots, ...snapshots] })
  await appendJournal(home, ...snapshots.map(({ name }) => ({ event: 'snapshot-saved', name }) as const))
}

/** A lab with its own two points. */
const prepare = async (home: Home): Promise<void> => {
  await appendJournal(home, { event: 'opened', lab: 'quorum' })
  await keep(home, liveStateOf('untouched'), liveStateOf('quorum/start', 'quorum'))
}

/** A lab of which one check passes now. */
const open = async (options: WindowOptions = {}): Promise<Window> => {
  const window = await Window.open({ lab: 'quorum', prepare, ...options })
  window.machines.outcomes = { debian: 'pass' }
  return window
}

const opened = async (options: WindowOptions = {}): Promise<Window> => {
  const window = await open(options)
  await window.shows('✔ Debian runs here')
  await window.waitFor(() => window.machines.noted > 0)
  window.press('s')
  await window.shows('untouched', 'quorum/start')
  return window
}

/** Something that goes on until a test ends it, or it is stopped. */
const heldWork = () => {
  const end = Promise.withResolvers<void>()
  let begun: Job | undefined
  return {
    end: () => end.resolve(),
    get job(): Job | undefined {
      return begun
    },
    act: async (_act: unknown, job: Job): Promise<void> => {
      begun = job
      job.signal.addEventListener('abort', () => end.reject(new Interrupted()))
      await end.promise
    }
  }
}

describe('the timeline', () => {
  it('opens by a key and by name, shows where now is, and leads back to the lab as it was', async () => {
    const window = await opened()
    await window.shows(
      /● untouched .* newly created controllers/,
      /› ● quorum\/start .* start of: Quorum/,
      /◆ now, based on quorum\/start \(saved \d+ seconds? ago\)/
    )
    window.press('q')
    await window.shows('Three nodes can lose one', '✔ Debian runs here')
    window.press(':', 's', 'n', 'a', 'p', 's', key.enter)
    await window.shows('now, based on quorum/start')
    window.press(key.escape)
    await window.shows('Three nodes can lose one')
  })

  it('opens from the course, too', async () => {
    const window = await Window.open({ prepare })
    await window.shows('A course to look at')
    window.press('s')
    await window.shows('quorum/start')
    window.press('q')
    await window.shows('A course to look at')
  })

  it('says what was left unfinished', async () => {
    const window = await Window.open({
      prepare: async (home) => {
        await prepare(home)
        await writePending(home, { action: 'restore', name: 'untouched', key: 's-untouched' })
      }
    })
    await window.shows('A course to look at')
    window.press('s')
    await window.shows('Restoring a snapshot was interrupted; the next command completes it.')
  })

  it('says where there is no lab', async () => {
    const window = await Window.open()
    await window.shows('A course to look at')
    window.press('s')
    await window.shows('There are no controllers yet. Press u, in a lab')
    window.press('s', key.enter, 'd', 'q')
    await window.shows('A course to look at')
    expect(window.acts).toEqual([])
  })

  it('is not disturbed by checks, and neither is the lab below it drawn', async () => {
    const window = await opened()
    await window.waitFor(() => window.machines.running === 0)
    const { runs } = window.machines
    window.press('?')
    await window.shows('restore all controllers')
    window.press('x')
    await window.shows('now, based on')
    expect(window.machines.runs).toBe(runs)
  })
})

describe('saving', () => {
  it('asks for a name, has one ready, and refuses what cannot be one', async () => {
    const window = await opened()
    window.actOnSnapshot = ({ name }) => keep(window.home, liveStateOf(name))
    window.press('s')
    await window.shows('Name: quorum-1')
    expect(window.screen.cursor).toEqual({ x: 'Name: quorum-1'.length, y: 4 })
    // Typed text replaces the name that was offered.
    window.press('/')
    await window.shows('Name: /', '«/» cannot be the name of a snapshot.')
    window.press(key.enter, '\u007f', ...'quorum-1')
    await window.waitFor(() => !window.screen.text.includes('cannot be'))
    expect(window.acts).toEqual([])
    window.press(key.enter)
    await window.shows('Saved: quorum-1', /› ● quorum-1 .* yours, in: Quorum/, 'now, based on quorum-1')
    expect(window.acts).toEqual([{ kind: 'save', name: 'quorum-1' }])
    window.press('s')
    await window.shows('Name: quorum-2')
    window.press('\u007f', '1')
    await window.shows('There is a snapshot named quorum-1 already.')
    window.press(key.escape)
    await window.shows('now, based on quorum-1')
  })
})

describe('restoring', () => {
  it('says first what will be lost, and does nothing without y', async () => {
    const window = await opened()
    window.press(key.enter)
    await window.shows(
      'The snapshot quorum/start replaces everything',
      /quorum: all work \(points: \d now, 0 afterwards\)/,
      'Restore it?'
    )
    window.press(key.enter, 'x', key.escape)
    await window.shows('now, based on')
    expect(window.acts).toEqual([])
  })

  it('shows the steps, and leads back to the lab, whose checks and shells begin anew', async () => {
    const window = await open()
    await window.shows('✔ Debian runs here')
    window.press('1')
    await window.waitFor(() => window.machines.shells.length === 1)
    const [shell] = window.machines.shells
    let hasEnded = false
    void shell?.exited.then(() => {
      hasEnded = true
    })
    window.press(key.leaveShell, 's')
    await window.shows('quorum/start')
    const held = heldWork()
    window.actOnSnapshot = held.act
    window.press(key.enter)
    await window.shows('Restore it?')
    window.press('y')
    await window.shows('Restoring quorum/start', 'Ctrl-C interrupts.')
    await window.waitFor(() => held.job !== undefined)
    expect([hasEnded, window.machines.isClosed]).toEqual([true, true])
    held.job?.report({ step: 'restore-snapshot', done: 1 })
    held.job?.report({ step: 'start-controllers' })
    // Keys of the list do nothing meanwhile.
    window.press('q', 'd', 'x')
    await window.shows('› Starting the controllers')
    held.job?.report({ step: 'wait-for-services', done: 0.25 })
    await window.shows(
      '✔ Restoring the snapshot',
      '✔ Starting the controllers',
      /› Waiting until the services are healthy again █+░+ 25%/,
      'clusters have to form again'
    )
    window.machines.outcomes = {}
    const { runs } = window.machines
    held.end()
    await window.shows('Restored: quorum/start', '○ Debian runs here')
    expect(window.machines.runs).toBeGreaterThan(runs)
    window.press('1')
    await window.waitFor(() => window.machines.shells.length === 2)
  })

  it('gives the shells back while services still start, and names those', async () => {
    const window = await opened()
    const held = heldWork()
    window.actOnSnapshot = held.act
    window.press(key.enter)
    await window.shows('Restore it?')
    window.press('y')
    await window.waitFor(() => held.job !== undefined)
    held.job?.report({ step: 'wait-for-services', awaited: ['mariadb', 'keystone'], hasShells: true })
    await window.shows('Three nodes can lose one', 'healthy again (mariadb, keystone)')
    held.job?.report({ step: 'wait-for-services', awaited: ['keystone'], hasShells: true })
    await window.shows('healthy again (keystone)')
    expect(held.job?.signal.aborted).toBe(false)
    held.end()
    await window.shows('Restored: quorum/start')
  })

  it('is interrupted by Ctrl-C, says so, and is begun again by Enter', async () => {
    const window = await opened()
    const held = heldWork()
    window.actOnSnapshot = held.act
    window.press(key.enter)
    await window.shows('Restore it?')
    window.press('y')
    await window.waitFor(() => held.job !== undefined)
    held.job?.report({ step: 'restore-snapshot', done: 0 })
    await window.shows('Restoring the snapshot')
    window.press(key.ctrlC)
    await window.shows('✖ Restoring the snapshot', 'Interrupted. The next command finishes or undoes')
    expect(held.job?.signal.aborted).toBe(true)
    window.actOnSnapshot = async () => undefined
    window.press(key.enter)
    await window.shows('Restore it?')
    window.press('y')
    await window.shows('Restored: quorum/start', 'Three nodes can lose one')
    expect(window.acts).toHaveLength(2)
  })

  it('that fails says why and what to do, and leads back', async () => {
    const window = await opened()
    window.actOnSnapshot = async (_act, job) => {
      job.report({ step: 'wait-for-controllers', done: 0 })
      throw environmentError('controllers-not-up', {
        waits: [{ node: 'controller2', on: 'boot', names: [] }],
        units: [],
        damage: []
      })
    }
    window.press(key.enter)
    await window.shows('Restore it?')
    window.press('y')
    await window.shows(
      '✖ Waiting until the controllers are up',
      'controller2: still booting. To roll the controllers',
      'press s, then'
    )
    window.press(key.escape)
    await window.shows('now, based on')
    window.press('q')
    await window.shows('Three nodes can lose one')
  })

  it('is interrupted by a signal to the program, too', async () => {
    const window = await opened()
    const held = heldWork()
    window.actOnSnapshot = held.act
    window.press(key.enter)
    await window.shows('Restore it?')
    window.press('y')
    await window.waitFor(() => held.job !== undefined)
    window.interruption.abort()
    expect(await window.exited).toBe(130)
    expect(held.job?.signal.aborted).toBe(true)
  })
})

describe('the keys of a lab', () => {
  it('reset it with R, and ask again where the present state cannot be saved', async () => {
    const window = await opened()
    window.whyUnsaved = environmentError('engine-full', {})
    window.press('q', 'R')
    await window.shows('quorum: all work', 'Go to the start of quorum?')
    window.press('y')
    await window.shows('you could not undo this', 'Go on without saving it?')
    expect(window.acts).toEqual([])
    window.press('y')
    await window.shows('The controllers are where quorum starts')
    expect(window.acts).toEqual([{ kind: 'restore', name: 'quorum/start' }])
  })

  it('undo with U, if there is something to undo', async () => {
    const window = await opened()
    window.press('q', 'U')
    await window.shows('There is nothing to undo')
    await keep(window.home, { ...liveStateOf('undo/1'), before: 'reset quorum' })
    window.press(key.enter)
    await window.shows('The state from before «reset quorum»')
    window.press('y')
    await window.shows('The controllers are as they were before «reset quorum»')
  })

  it('hand it in with H, but not without an id', async () => {
    const window = await opened()
    window.handIn = {
      preview: async () => ({ student: undefined, lines: ['open points'], warnings: ['a better state'] }),
      perform: async ({ labs, student }) => [`${labs} of ${student}.`]
    }
    window.press('q', ':', ...'submit', key.enter)
    await window.shows(/a better state\nopen points\n\nYour name or number/)
    window.press(key.enter, ...'q123', key.enter)
    await window.shows('quorum of q123.')
  })

  it('see how long a hand-in takes, above any number of open points, and while it runs', async () => {
    const window = await opened()
    const lines = Array.from({ length: 60 }, () => '  open points')
    window.handIn = {
      preview: async () => ({ student: 'ada', lines, warnings: [], estimate: 'It takes about 9 min.' }),
      perform: () => new Promise(() => undefined)
    }
    window.press('q', 'H')
    await window.shows('It takes about 9 min.', 'which takes long')
    window.press(key.enter)
    await window.shows('Grading your work', 'It takes about 9 min.')
    window.press('\u0003')
    await window.shows('Ctrl-C again quits')
    window.press('\u0003')
    // The hand-in above never ends, and would keep the process and its lock.
    await window.waitFor(() => window.isEndForced)
  })

  it('get no other try of a hand-in of a lab that does not count', async () => {
    const window = await opened()
    const refuse = () => Promise.reject(callError('lab-ungraded', { lab: 'quorum', known: 'ntp' }))
    window.handIn = { preview: refuse, perform: refuse }
    window.press('q', 'H')
    await window.shows('does not count', 'H in the list of labs', 'Enter goes back')
    window.press(key.enter)
    await window.shows(/page \d/)
  })
})

it('the points follow a rollback in another terminal, and name the snapshot that has more', async () => {
  const window = await opened()
  window.press('q', 'q')
  await window.shows('A course to look at')
  await keep(window.home, liveStateOf('mine'))
  await appendJournal(window.home, { event: 'snapshot-restored', name: 'untouched' })
  await window.shows(/quorum: you had \d points? in snapshot mine/, /Quorum.* 0\/\d+ points/)
})

describe('deleting', () => {
  it('asks, and never deletes the untouched controllers', async () => {
    const window = await opened()
    window.actOnSnapshot = async ({ name }) => {
      const manifest = await readManifest(window.home)
      if (manifest === undefined) return
      await writeManifest(window.home, {
        ...manifest,
        snapshots: manifest.snapshots.filter((snapshot) => snapshot.name !== name)
      })
      await appendJournal(window.home, { event: 'snapshot-deleted', name })
    }
    window.press(key.up, 'd')
    await window.shows("The snapshot untouched is one of Quorate's own")
    window.press(key.down, 'd')
    await window.shows('Delete the snapshot quorum/start?')
    window.press(key.enter)
    await window.shows('Deleted: quorum/start', 'now, based on untouched')
    expect(window.screen.text).not.toContain('start of: ')
    expect(window.acts).toEqual([{ kind: 'delete', name: 'quorum/start' }])
  })
})

describe.each([
  { columns: 80, rows: 24 },
  { columns: 120, rows: 36 },
  { columns: 60, rows: 16 }
])('a window of $columns x $rows', (size) => {
  it.each(['en', 'zh-CN'] as const)('holds every page of the timeline, in %s', async (locale: Locale) => {
    const window = await open({
      size,
      locale,
      prepare: async (home) => {
        await prepare(home)
        await keep(
          home,
          ...Array.from({ length: 30 }, (_, index) => liveStateOf(`快照-${index + 1}-${'x'.repeat(40)}`))
        )
      }
    })
    const zh = locale === 'zh-CN'
    const { screen } = window
    await window.shows(zh ? '三个节点' : 'Three nodes')
    await window.waitFor(() => window.machines.noted > 0)
    const scrolled = screen.scrolled
    const holds = (): void => {
      expect([screen.overflows, screen.scrolled]).toEqual([false, scrolled])
    }
    window.press('s')
    await window.shows('快照-30', zh ? '现在' : 'now, based on', `快照-30-${'x'.repeat(40)}`)
    holds()
    window.press('g')
    await window.shows('untouched', 'quorum/start')
    holds()
    window.press(key.enter)
    await window.shows(zh ? '确定恢复吗' : 'Restore it?', /quorum[:：]/)
    holds()
    window.press(key.escape)
    await window.shows(zh ? '控制节点刚创建时的样子' : 'newly created controllers')
    window.press('s')
    await window.shows('quorum-1')
    holds()
    const held = heldWork()
    window.actOnSnapshot = held.act
    window.press(key.enter)
    await window.waitFor(() => held.job !== undefined)
    held.job?.report({ step: 'freeze', done: 0.5 })
    await window.shows(zh ? '正在冻结控制节点' : 'Freezing the controllers', '50%')
    holds()
    window.press(key.ctrlC)
    await window.shows(zh ? '重试' : 'tries again')
    holds()
    if (size.columns === 60) {
      await screen.resize({ columns: 40, rows: 10 })
      await window.shows(zh ? '窗口只有' : 'This window has')
      await screen.resize(size)
      await window.shows(zh ? '重试' : 'tries again')
    }
  })
})
