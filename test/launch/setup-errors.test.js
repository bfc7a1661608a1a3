import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { chooseMessages } from '../../src/launch/messages.js'
import { SetupFailed, toSetupError } from '../../src/launch/setup-errors.js'
import { folderWith } from '../support/folder.ts'

const messages = chooseMessages({ LANG: 'C.UTF-8' })

/**
 * An error as the system gives it.
 * @param {string} code
 */
const systemError = (code) => Object.assign(new Error(`${code}: some messages, write`), { code, syscall: 'write' })

describe('an error that the system gives setup', () => {
  it.each(['ENOSPC', 'EDQUOT'])('is a full disk: %s', (code) => {
    const folder = folderWith({})
    expect(toSetupError(systemError(code), folder, messages)).toEqual(new SetupFailed(3, messages.diskFull({ folder })))
  })

  it.each(['EACCES', 'EPERM', 'EROFS'])('is a folder of somebody else, or a read-only one: %s', (code) => {
    const folder = folderWith({})
    expect(toSetupError(systemError(code), folder, messages)).toEqual(
      new SetupFailed(3, messages.notWritable({ folder }))
    )
  })

  it('is told in the words of the system where it is something else', () => {
    const root = folderWith({ file: '' })
    /** @type {unknown} */
    let error
    try {
      mkdirSync(join(root, 'file', 'folder'))
    } catch (thrown) {
      error = thrown
    }
    const trouble = toSetupError(error, root, messages)
    expect(trouble).toMatchObject({ exitCode: 3, message: expect.stringContaining('ENOTDIR') })
  })

  it('is told from one of our own, which stays as it is', () => {
    const error = new TypeError('x is not a function')
    expect(toSetupError(error, '/', messages)).toBe(error)
  })
})
