import { cpSync, rmSync, writeFileSync } from 'node:fs'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { destroy } from '../../../src/lab/machines/destroy.ts'
import { findLostLabs, noteOwner, removeLostLab } from '../../../src/lab/machines/lost.ts'
import { requireOwnLab } from '../../../src/lab/machines/ownership.ts'
import { type LabContext, openLab, requireRecord } from '../../../src/lab/machines/session.ts'
import { homeOf } from '../../../src/lab/store/home.ts'
import { acquire, findHolder } from '../../../src/lab/store/lock.ts'
import { newRecord, writeRecord } from '../../../src/lab/store/record.ts'
import { folderWith } from '../../dev/folder.ts'

/** A home with a lab, and an empty one on the same engine. */
const twoHomes = async () => {
  const notes = new Map<string, string>()
  const engine = { notes: { write: async (id: string, note: string) => notes.set(id, note), list: async () => notes } }
  const newContext = () =>
    ({
      home: homeOf({ QUORATE_HOME: folderWith({}) }),
      engine: 'lxd',
      connect: async () => engine
    }) as unknown as LabContext
  const [owner, empty, record] = [newContext(), newContext(), newRecord('lxd', '10.77')]
  await writeRecord(owner.home, record)
  await noteOwner(owner)
  return { owner, empty, notes, id: record.id, lose: () => rmSync(owner.home.folder, { recursive: true }) }
}

describe.skipIf(process.platform === 'win32')('a lab', () => {
  it('is lost when its home is gone, also after that folder has got another lab', async () => {
    const { owner, empty, id, lose } = await twoHomes()
    lose()
    expect(await findLostLabs(empty)).toMatchObject([{ record: { id } }])
    await writeRecord(owner.home, newRecord('lxd', '10.78'))
    expect(await findLostLabs(owner)).toMatchObject([{ record: { id } }])
  })

  it('cannot be removed from elsewhere while its home exists, even with a damaged record', async () => {
    const { owner, empty, id } = await twoHomes()
    const job = { report: () => undefined, signal: new AbortController().signal }
    await expect(removeLostLab(empty, id, job)).rejects.toThrow('lab-not-lost')
    writeFileSync(owner.home.record, '{')
    await expect(removeLostLab(empty, id, job)).rejects.toThrow('lab-not-lost')
  })

  it('is not lost for its own home at another path', async () => {
    const { owner, empty, lose } = await twoHomes()
    cpSync(owner.home.folder, empty.home.folder, { recursive: true })
    lose()
    expect(await findLostLabs(empty)).toEqual([])
  })

  it('of another user is never offered', async () => {
    const { empty, notes, id, lose } = await twoHomes()
    notes.set(id, notes.get(id)?.replace('"user":', '"user":1') ?? '')
    lose()
    expect(await findLostLabs(empty)).toEqual([])
  })

  it('of a class gets no note', async () => {
    vi.stubEnv('QUORATE_GATE', '/dev/null/gate')
    expect((await twoHomes()).notes.size).toBe(0)
  })
})

describe.skipIf(process.platform === 'win32')('a copy of a home', () => {
  const copied = async (isFromEarlierVersion: boolean) => {
    const { owner, empty, lose } = await twoHomes()
    const record = await requireRecord(owner)
    if (!isFromEarlierVersion) await requireOwnLab(owner, record)
    cpSync(owner.home.folder, empty.home.folder, { recursive: true })
    return { original: owner, copy: empty, record, lose }
  }

  it.each([false, true])('cannot use or destroy the controllers (from an earlier version: %s)', async (isEarlier) => {
    const { original, copy, record } = await copied(isEarlier)
    const job = { report: () => undefined, signal: new AbortController().signal }
    await expect(openLab(copy, 'to-read', job)).rejects.toThrow('home-copied')
    await expect(destroy({ ...copy, command: 'destroy' }, job)).rejects.toThrow('home-copied')
    await requireOwnLab(original, record)
  })

  it('gets the controllers when the original is gone, and a second copy does not', async () => {
    const { copy, record, lose } = await copied(false)
    const second = { ...copy, home: homeOf({ QUORATE_HOME: folderWith({}) }) }
    cpSync(copy.home.folder, second.home.folder, { recursive: true })
    lose()
    await requireOwnLab(copy, record)
    await expect(requireOwnLab(second, record)).rejects.toThrow('home-copied')
  })

  it('may use the controllers on a desk of a class', async () => {
    const { copy, record } = await copied(false)
    vi.stubEnv('QUORATE_GATE', '/run/gate')
    onTestFinished(() => void vi.unstubAllEnvs())
    await requireOwnLab(copy, record)
  })

  it('does not know the processes of the original, so it cannot end them', async () => {
    const { owner, empty } = await twoHomes()
    const lock = await acquire(owner.home.lock, 'serve')
    onTestFinished(() => lock.release())
    cpSync(owner.home.folder, empty.home.folder, { recursive: true })
    expect(await findHolder(empty.home.lock)).toBeUndefined()
    expect(await findHolder(owner.home.lock)).toMatchObject({ pid: process.pid })
  })
})
