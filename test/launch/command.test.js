import { spawnSync } from 'node:child_process'
import { cpSync, symlinkSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { folderWith } from '../support/folder.ts'

/**
 * Calls the command of an installed package by the link that npm makes.
 * @param {Readonly<Record<string, string>>} files of the package
 */
const callIn = (files) => {
  const root = folderWith({ 'package.json': '{ "type": "module" }', ...files })
  for (const file of ['command.js', 'messages.js']) cpSync(`src/launch/${file}`, join(root, 'src/launch', file))
  symlinkSync(join(root, 'src/launch/command.js'), join(root, 'quorate'))
  const environment = { ...process.env, LC_ALL: 'C.UTF-8' }
  const { status, stdout, stderr } = spawnSync(join(root, 'quorate'), ['labs'], { encoding: 'utf8', env: environment })
  return { root, exitCode: status, stdout, stderr }
}

describe('the command of an installed package', () => {
  it('is the program, which knows itself by its own file', () => {
    const { root, exitCode, stdout } = callIn({ 'dist/bin.js': 'console.log(...process.argv.slice(1))' })
    expect({ exitCode, stdout }).toEqual({ exitCode: 0, stdout: `${join(root, 'dist/bin.js')} labs\n` })
  })

  it('says what to do where the package was never built', () => {
    const { exitCode, stdout, stderr } = callIn({})
    expect({ exitCode, stdout }).toEqual({ exitCode: 3, stdout: '' })
    expect(stderr).toContain('--ignore-scripts=false')
  })
})
