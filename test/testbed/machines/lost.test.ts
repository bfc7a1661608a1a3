import { cpSync, rmSync, writeFileSync } from 'node:fs'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { locateHome } from '../../../src/progress/store/home.ts'
import { acquireLock, findHolder } from '../../../src/progress/store/lock.ts'
import { createManifest, writeManifest } from '../../../src/progress/store/manifest.ts'
import { destroyTestbed } from '../../../src/testbed/machines/destroy.ts'
import { findLostTestbeds, noteOwner, removeLostTestbed } from '../../../src/testbed/machines/lost.ts'
import { requireOwnTestbed } from '../../../src/testbed/machines/ownership.ts'
import { requireManifest } from '../../../src/testbed/machines/require-manifest.ts'
import { openTestbed, type TestbedContext } from '../../../src/testbed/machines/session.ts'
import { folderWith } from '../../support/folder.ts'

/** A home with a lab, and an empty one on the same engine. */
const twoHomes = async () => {
  const notes = new Map<string, string>()
  const engine = { notes: { write: async (id: string, note: string) => notes.set(id, note), list: async () => notes } }
  const newContext = () =>
    ({
      home: locateHome({ QUORATE_HOME: folderWith({}) }),
      engine: 'lxd',
      connect: async () => engine
    }) as unknown as TestbedContext
  const [owner, empty, manifest] = [newContext(), newContext(), createManifest('lxd', '10.77')]
  await writeManifest(owner.home, manifest)
  await noteOwner(owner)
  return { owner, empty, notes, id: manifest.id, lose: () => rmSync(owner.home.folder, { recursive: true }) }
}

describe.skipIf(process.platform === 'win32')('a lab', () => {
  it('is lost when its home is gone, also after that folder has got another lab', async () => {
    const { owner, empty, id, lose } = await twoHomes()
    lose()
    expect(await findLostTestbeds(empty)).toMatchObject([{ manifest: { id } }])
    await writeManifest(owner.home, createManifest('lxd', '10.78'))
    expect(await findLostTestbeds(owner)).toMatchObject([{ manifest: { id } }])
  })

  it('cannot be removed from elsewhere while its home exists, even with a damaged record', async () => {
    const { owner, empty, id } = await twoHomes()
    const job = { report: () => undefined, signal: new AbortController().signal }
    await expect(removeLostTestbed(empty, id, job)).rejects.toThrow('lab-not-lost')
    writeFileSync(owner.home.manifest, '{')
    await expect(removeLostTestbed(empty, id, job)).rejects.toThrow('lab-not-lost')
  })

  it('is not lost for its own home at another path', async () => {
    const { owner, empty, lose } = await twoHomes()
    cpSync(owner.home.folder, empty.home.folder, { recursive: true })
    lose()
    expect(await findLostTestbeds(empty)).toEqual([])
  })

  it('of another user is never offered', async () => {
    const { empty, notes, id, lose } = await twoHomes()
    notes.set(id, notes.get(id)?.replace('"user":', '"user":1') ?? '')
    lose()
    expect(await findLostTestbeds(empty)).toEqual([])
  })

  it('of a class gets no note', async () => {
    vi.stubEnv('QUORATE_GATE', '/dev/null/gate')
    expect((await twoHomes()).notes.size).toBe(0)
  })
})

describe.skipIf(process.platform === 'win32')('a copy of a home', () => {
  const copied = async (isFromEarlierVersion: boolean) => {
    const { owner, empty, lose } = await twoHomes()
    const manifest = await requireManifest(owner)
    if (!isFromEarlierVersion) await requireOwnTestbed(owner, manifest)
    cpSync(owner.home.folder, empty.home.folder, { recursive: true })
    return { original: owner, copy: empty, manifest, lose }
  }

  it.each([false, true])('cannot use or destroy the controllers (from an earlier version: %s)', async (isEarlier) => {
    const { original, copy, manifest } = await copied(isEarlier)
    const job = { report: () => undefined, signal: new AbortController().signal }
    await expect(openTestbed(copy, 'to-read', job)).rejects.toThrow('home-copied')
    await expect(destroyTestbed({ ...copy, command: 'destroy' }, job)).rejects.toThrow('home-copied')
    await requireOwnTestbed(original, manifest)
  })

  it('gets the controllers when the original is gone, and a second copy does not', async () => {
    const { copy, manifest, lose } = await copied(false)
    const second = { ...copy, home: locateHome({ QUORATE_HOME: folderWith({}) }) }
    cpSync(copy.home.folder, second.home.folder, { recursive: true })
    lose()
    await requireOwnTestbed(copy, manifest)
    await expect(requireOwnTestbed(second, manifest)).rejects.toThrow('home-copied')
  })

  it('may use the controllers on a desk of a class', async () => {
    const { copy, manifest } = await copied(false)
    vi.stubEnv('QUORATE_GATE', '/run/gate')
    onTestFinished(() => void vi.unstubAllEnvs())
    await requireOwnTestbed(copy, manifest)
  })

  it('does not know the processes of the original, so it cannot end them', async () => {
    const { owner, empty } = await twoHomes()
    const lock = await acquireLock(owner.home.lock, 'serve')
    onTestFinished(() => lock.release())
    cpSync(owner.home.folder, empty.home.folder, { recursive: true })
    expect(await findHolder(empty.home.lock)).toBeUndefined()
    expect(await findHolder(owner.home.lock)).toMatchObject({ pid: process.pid })
  })
})
