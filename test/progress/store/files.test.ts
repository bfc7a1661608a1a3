import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { toQuorateError } from '../../../src/base/errors.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { appendJournal, readJournal } from '../../../src/progress/journal/journal.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { ensureLearner, readLearner } from '../../../src/progress/store/learner.ts'
import { acquireLock } from '../../../src/progress/store/lock.ts'
import { readManifest } from '../../../src/progress/store/manifest.ts'

let folder: string
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-files-'))
})
afterEach(() => rm(folder, { recursive: true }))

/** A home below a file: nothing can be written there, not even by root. */
const impossibleHome = async () => {
  await writeFile(join(folder, 'file'), '')
  return locateHome({ QUORATE_HOME: join(folder, 'file', 'home') })
}

describe('a home that cannot be written', () => {
  it('is named by every function that writes to it, as an environment error', async () => {
    const home = await impossibleHome()
    for (const write of [
      () => acquireLock(home.lock, 'quorate up'),
      () => appendJournal(home, { event: 'opened', lab: 'ntp' }),
      () => ensureLearner(home)
    ]) {
      const error = await write().catch((thrown: unknown) => thrown)
      expect(error).toMatchObject({ code: 'state-unwritable', kind: 'environment' })
      const { message, fix } = toQuorateError(error, home.folder).render(en)
      expect(message).toContain(home.folder)
      expect(message).toContain('a part of the path is a file')
      expect(fix).toContain('QUORATE_HOME=')
    }
  })

  it('can be read as empty, and its lessons always have the same values', async () => {
    const home = await impossibleHome()
    expect(await readManifest(home)).toBeUndefined()
    expect(await readJournal(home)).toEqual([])
    expect(await readLearner(home)).toEqual(await readLearner(home))
  })
})

describe('an unexpected error', () => {
  const refused = (code: string, more: object = {}) =>
    Object.assign(new Error(`${code}: some words, open`), { code, errno: -1, syscall: 'open', ...more })

  it.each(['EACCES', 'EPERM', 'EROFS', 'ENOSPC', 'EDQUOT', 'ENOTDIR', 'ENAMETOOLONG', 'EMFILE'])(
    'is the machine’s where the system said %s, and names the file',
    (code) => {
      const error = toQuorateError(refused(code, { path: '/srv/box' }), '/home/a/state')
      expect(error).toMatchObject({ kind: 'environment', code: 'system-refused' })
      expect(error.render(en).message).toContain('/srv/box')
      expect(error.render(en).message).not.toContain(code)
      expect(toQuorateError(refused(code, { path: '/home/a/state/cache' }), '/home/a/state').code).toBe(
        'state-unwritable'
      )
    }
  )

  it('is about the home if a folder above it cannot be created', () => {
    const error = refused('EACCES', { path: '/home/a', syscall: 'mkdir' })
    expect(toQuorateError(error, '/home/a/state').code).toBe('state-unwritable')
  })

  it('is a defect otherwise', () => {
    expect(toQuorateError(new TypeError('x is undefined'), '/home/a')).toMatchObject({ kind: 'defect' })
    expect(toQuorateError(refused('EBADF'), '/home/a')).toMatchObject({ kind: 'defect' })
  })
})
