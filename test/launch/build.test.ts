import { spawnSync } from 'node:child_process'
import { cpSync, existsSync, readdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { folderWith } from '../support/folder.ts'

/** Builds a project whose bundler ends in an error. */
const buildEndingIn = (error: string) => {
  const root = folderWith({
    'package.json': '{ "type": "module" }',
    'package-lock.json': '{}',
    'node_modules/.quorate': ''
  })
  cpSync('src/launch', join(root, 'src/launch'), { recursive: true })
  writeFileSync(join(root, 'src/launch/bundle.ts'), `export const bundle = async () => { throw ${error} }`)
  const { status, stderr } = spawnSync(process.execPath, [join(root, 'src/launch/build.ts')], {
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C.UTF-8' }
  })
  expect(readdirSync(join(root, '.cache'))).toEqual([])
  return { exitCode: status, stderr, keepsPackages: existsSync(join(root, 'node_modules/.quorate')) }
}

/** An error as esbuild throws it. */
const complaint = (text: string, file: string) =>
  `Object.assign(new Error('Build failed'), { errors: [${JSON.stringify({ text, location: { file } })}] })`

describe('a build that fails', () => {
  it.each([
    ['a package that is not whole', complaint('Unexpected end of file', 'node_modules/yaml/index.js')],
    ['a package that is not there', complaint('Could not resolve "yaml"', 'src/course/load.ts')],
    ['a bundler that does not start', `new Error('The package "@esbuild/linux-x64" could not be found')`]
  ])('has the packages installed anew because of %s', (_, error) => {
    const { exitCode, stderr, keepsPackages } = buildEndingIn(error)
    expect({ exitCode, keepsPackages }).toEqual({ exitCode: 3, keepsPackages: false })
    expect(stderr).toContain('Try again: they are installed anew.')
  })

  it.each([
    ['a mistake in the sources', complaint('Could not resolve "./other.ts"', 'src/bin.ts'), 'in its sources'],
    ['a full disk', `new Error('Failed to write: no space left on device')`, 'is full']
  ])('keeps the packages after %s', (_, error, words) => {
    const { exitCode, stderr, keepsPackages } = buildEndingIn(error)
    expect({ exitCode, keepsPackages }).toEqual({ exitCode: 3, keepsPackages: true })
    expect(stderr).toContain(words)
  })
})
