import { mkdtemp, readdir, readFile, rm, symlink } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { startPiped } from '../../../src/base/programs/piped.ts'
import { keepArchive } from '../../../src/engines/vagrant/archive.ts'

let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'archives-'))
})
afterEach(() => rm(folder, { recursive: true }))

/** A machine on which a script of ours runs instead of what it is asked to run. */
const machine = (script: string, greeting = 'ready') => ({
  run: async () => ({ ...startPiped('sh', ['-c', script]), greeting })
})

describe('the package archive of a machine', () => {
  it('is copied to the host completely, whatever its size', async () => {
    const file = join(folder, 'archives', 'a.tar')
    await keepArchive(machine('head -c 5000000 /dev/zero; printf end'), 'controller1', file)
    const kept = await readFile(file)
    expect(kept.length).toBe(5_000_003)
    expect(kept.subarray(-3).toString()).toBe('end')
  })

  it('is not copied from a box that brings it to each machine', async () => {
    await keepArchive(machine('true', 'needless'), 'controller1', join(folder, 'a.tar'))
    expect(await readdir(folder)).toEqual([])
  })

  it.runIf(process.platform === 'linux')('is refused by a full disk with an error, and leaves no file', async () => {
    const file = join(folder, 'a.tar')
    await symlink('/dev/full', `${file}.${process.pid}`)
    await expect(keepArchive(machine('exec yes'), 'controller1', file)).rejects.toMatchObject({ code: 'ENOSPC' })
    expect(await readdir(folder)).toEqual([])
  })

  it('is not kept if it is incomplete', async () => {
    const kept = keepArchive(machine('printf begin; exit 2'), 'controller1', join(folder, 'a.tar'))
    await expect(kept).rejects.toMatchObject({ code: 'engine-refused' })
    expect(await readdir(folder)).toEqual([])
  })
})
