import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { nodeNames } from '../../../src/base/topology.ts'
import type { MachineState } from '../../../src/engines/engine.ts'
import { checkAct, checkSnapshotName } from '../../../src/progress/snapshots/snapshot-names.ts'
import { type Home, locateHome } from '../../../src/progress/store/home.ts'
import {
  createManifest,
  getTestbedIdentity,
  readManifest,
  type TestbedManifest,
  writeManifest
} from '../../../src/progress/store/manifest.ts'
import { readPending, writePending } from '../../../src/progress/store/pending.ts'
import type { Testbed } from '../../../src/progress/store/testbed.ts'
import { recoverSnapshots, restoreSnapshot, saveSnapshot } from '../../../src/testbed/snapshots/snapshots.ts'
import { Machines } from '../refusing.ts'

let home: Home
let machines: Machines
let manifest: TestbedManifest
beforeEach(async () => {
  home = locateHome({ QUORATE_HOME: await mkdtemp(join(tmpdir(), 'quorate-snapshots-')) })
  machines = new Machines()
  manifest = createManifest('lxd', '10.77')
  await writeManifest(home, manifest)
})
afterEach(() => rm(home.folder, { recursive: true }))

const open = (): Testbed => ({ home, manifest, controllers: machines.bound(getTestbedIdentity(manifest)) })
const job = () => ({ report: () => undefined, signal: new AbortController().signal })
const listed = async (): Promise<string[]> => (await readManifest(home))?.snapshots.map(({ name }) => name) ?? []
const states = (): MachineState[] => [...machines.states.values()]

describe('saving a snapshot', () => {
  it.each(nodeNames.flatMap((node) => [`freeze ${node}`, `save ${node}`]))(
    'that one machine refuses (%s) leaves all running and nothing behind',
    async (step) => {
      machines.refuse = (call) => call === step
      await expect(saveSnapshot(open(), 'one', job())).rejects.toMatchObject({ code: 'engine-refused' })
      expect(states()).toEqual(['running', 'running', 'running'])
      expect(await listed()).toEqual([])
      expect([...machines.saved.values()].every((keys) => keys.size === 0)).toBe(true)
      expect(await readPending(home)).toBeUndefined()
    }
  )

  it('is refused in a full pool before anything is changed', async () => {
    machines.free = 100 * 1024 ** 2
    await expect(saveSnapshot(open(), 'one', job())).rejects.toMatchObject({ code: 'engine-full', kind: 'environment' })
    expect(machines.calls).toEqual([])
  })

  it('waits for a booting machine', async () => {
    machines.starting.set('controller3', 3)
    const steps: string[] = []
    await saveSnapshot(open(), 'one', { ...job(), report: ({ step }) => void steps.push(step) })
    expect(machines.starting.get('controller3')).toBe(0)
    expect([...new Set(steps)]).toEqual(['wait-for-start', 'freeze', 'save-snapshot', 'thaw'])
  })

  it('is refused if the name exists', async () => {
    manifest = await saveSnapshot(open(), 'one', job())
    await expect(saveSnapshot(open(), 'one', job())).rejects.toMatchObject({ code: 'snapshot-exists', kind: 'call' })
  })
})

describe('restoring a snapshot', () => {
  beforeEach(async () => {
    manifest = await saveSnapshot(open(), 'one', job())
  })
  const snapshot = () => {
    const [first] = manifest.snapshots
    if (first === undefined) throw new Error('nothing was saved')
    return first
  }

  it('creates the next generation of a machine that the engine cannot restore, and only of that one', async () => {
    machines.refuse = (call) => call === 'restore controller2 g1'
    const { testbed } = await restoreSnapshot(open(), snapshot(), job())
    expect(testbed.manifest.generations).toEqual({ controller1: 1, controller2: 2, controller3: 1 })
    expect((await readManifest(home))?.generations).toEqual(testbed.manifest.generations)
    expect(states()).toEqual(['running', 'running', 'running'])
    expect(await readPending(home)).toBeUndefined()
  })

  it('is completed by the next command if the engine refused it', async () => {
    machines.refuse = (call) => call.startsWith('restore controller3')
    await expect(restoreSnapshot(open(), snapshot(), job())).rejects.toMatchObject({ code: 'engine-refused' })
    const pending = await readPending(home)
    expect(pending).toMatchObject({ action: 'restore', name: 'one' })
    machines.refuse = () => false
    manifest = (await readManifest(home)) ?? manifest
    if (pending?.action !== 'restore') throw new Error('nothing is pending')
    await recoverSnapshots(open(), pending, job())
    expect(states()).toEqual(['running', 'running', 'running'])
    expect(await readPending(home)).toBeUndefined()
  })

  it('fails if a machine has another identity than the saved one', async () => {
    const swapped = snapshot()
    const wrong = { ...swapped, machines: { ...swapped.machines, controller2: swapped.machines.controller1 } }
    await expect(restoreSnapshot(open(), wrong, job())).rejects.toMatchObject({ code: 'snapshot-wrong-machine' })
  })
})

describe('the command after one that was killed', () => {
  const keys = () => [...machines.saved.values()].map((saved) => [...saved])
  const recoverFrom = async (action: 'save' | 'restore' | 'delete', name: string, key: string): Promise<void> => {
    await writePending(home, { action, name, key })
    await recoverSnapshots(open(), { action, name, key }, job())
    expect(await readPending(home)).toBeUndefined()
  }
  let key: string
  beforeEach(async () => {
    manifest = await saveSnapshot(open(), 'one', job())
    key = manifest.snapshots[0]?.key ?? ''
  })

  it('keeps a snapshot that was complete', async () => {
    await recoverFrom('save', 'one', key)
    expect(await listed()).toEqual(['one'])
    expect(keys()).toEqual([[key], [key], [key]])
  })

  it('thaws the controllers that a complete snapshot has left frozen for a restore', async () => {
    manifest = await saveSnapshot(open(), 'two', job(), { staysFrozen: true })
    expect(states()).toEqual(['frozen', 'frozen', 'frozen'])
    expect(await readPending(home)).toMatchObject({ action: 'save', name: 'two' })
    await recoverFrom('save', 'two', manifest.snapshots[1]?.key ?? '')
    expect(await listed()).toEqual(['one', 'two'])
    expect(states()).toEqual(['running', 'running', 'running'])
  })

  it('removes a half-made snapshot and no other, and thaws the controllers', async () => {
    machines.saved.get('controller1')?.add('s-half')
    machines.states.set('controller2', 'frozen')
    await recoverFrom('save', 'two', 's-half')
    expect(await listed()).toEqual(['one'])
    expect(keys()).toEqual([[key], [key], [key]])
    expect(states()).toEqual(['running', 'running', 'running'])
  })

  it('finishes a deletion, and leaves the other snapshots alone', async () => {
    manifest = await saveSnapshot(open(), 'two', job())
    await recoverFrom('delete', 'two', manifest.snapshots[1]?.key ?? '')
    expect(await listed()).toEqual(['one'])
    expect(keys()).toEqual([[key], [key], [key]])
  })

  it('restores nothing for a snapshot that is gone', async () => {
    await recoverFrom('restore', 'gone', 's-gone')
    expect(machines.calls.filter((call) => call.startsWith('restore'))).toEqual([])
  })
})

describe('the name of a snapshot', () => {
  it('`untouched` can be neither deleted nor saved over', async () => {
    manifest = await saveSnapshot(open(), 'untouched', job())
    expect(() => checkAct(manifest, { kind: 'delete', name: 'untouched' })).toThrow('snapshot-kept')
    expect(() => checkAct(manifest, { kind: 'save', name: 'untouched' })).toThrow('snapshot-exists')
  })

  it('may be of any script, and is never a path', () => {
    for (const name of ['one', '备份-1', 'Überblick', 'a.b_c-d', 'x'.repeat(63)])
      expect(checkSnapshotName(name)).toBe(name)
    for (const name of ['', 'a/b', '..', '../x', '.a', '-a', 'a b', 'x'.repeat(64), 'a\nb', 'a\0b']) {
      expect(() => checkSnapshotName(name), JSON.stringify(name)).toThrow()
    }
  })
})
