import { spawnSync } from 'node:child_process'
import { chmodSync, existsSync, mkdirSync, readFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { chooseMessages } from '../../src/launch/messages.js'
import { replaceFolder } from '../../src/launch/replace-folder.js'
import { toSetupError } from '../../src/launch/setup-errors.js'
import { folderWith } from '../support/folder.ts'

const scanner = vi.hoisted(() => ({ refusalsLeft: 0 }))
vi.mock('node:fs', async (original) => {
  /** @type {typeof import('node:fs')} */
  const fs = await original()
  /** @type {typeof fs.renameSync} */
  const renameSync = (from, to) => {
    if (fs.existsSync(from) && scanner.refusalsLeft-- > 0)
      throw Object.assign(new Error('EPERM'), { code: 'EPERM', syscall: 'rename' })
    fs.renameSync(from, to)
  }
  return { ...fs, renameSync }
})

/** Makes a folder on Windows, while a scanner refuses some renames. @param {number} refusals */
const setUp = async (refusals) => {
  const root = folderWith({})
  const { platform } = process
  Object.defineProperty(process, 'platform', { value: 'win32' })
  vi.useFakeTimers()
  onTestFinished(() => {
    Object.defineProperty(process, 'platform', { value: platform })
    vi.useRealTimers()
  })
  scanner.refusalsLeft = refusals
  const failure = replaceFolder(root, 'place', async (aside) => {
    mkdirSync(join(root, aside, 'new'))
    return `${aside}/new`
  }).catch((error) => toSetupError(error, root, chooseMessages({ LANG: 'C' })))
  await vi.runAllTimersAsync()
  return { failure: await failure, isMade: existsSync(join(root, 'place')) }
}

describe('the setup on Windows', () => {
  it('waits for a virus scanner that holds the new files', async () => {
    expect(await setUp(100)).toEqual({ failure: undefined, isMade: true })
  })

  it('names the virus scanner if the files are never released', async () => {
    expect((await setUp(Infinity)).failure).toMatchObject({
      exitCode: 3,
      message: expect.stringContaining('virus scanner')
    })
  })

  it('starts npm through a shell without a warning of Node', () => {
    // Node takes `ComSpec` for the shell of Windows, and gives `-c` to any shell but cmd.exe.
    const folder = folderWith({ npm: '#!/bin/sh\necho "$@" >called' })
    chmodSync(join(folder, 'npm'), 0o755)
    const script = `const { runNpm } = await import('./src/launch/npm.js')
      Object.defineProperty(process, 'platform', { value: 'win32' })
      await runNpm(['ci'], { folder: process.argv[1], environment: process.env, messages: {} })`
    const env = { comspec: '/bin/sh', PATH: `${folder}${delimiter}${process.env.PATH}` }
    const ran = spawnSync(process.execPath, ['--input-type=module', '--eval', script, folder], {
      env,
      encoding: 'utf8'
    })
    expect([ran.status, ran.stderr]).toEqual([0, ''])
    expect(readFileSync(join(folder, 'called'), 'utf8')).toMatch(/^ci --ignore-scripts /)
  })
})
