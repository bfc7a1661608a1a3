import { chmod, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from 'vitest'
import { findInvocation } from '../../../src/base/own-process/invocation.ts'
import { commands } from '../../../src/cli/commands.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { typeable, withEngine, withInvocation } from '../../../src/i18n/invocation.ts'
import { zhCN } from '../../../src/i18n/zh-CN/index.ts'

let folder: string
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-called-'))
  await mkdir(join(folder, 'bin'))
  await writeFile(join(folder, 'bin', 'quorate'), '#!/bin/sh\n')
  await chmod(join(folder, 'bin', 'quorate'), 0o755)
})
afterAll(() => rm(folder, { recursive: true }))

describe('how Quorate is called', () => {
  const from = (stands: string, environment: NodeJS.ProcessEnv) =>
    findInvocation({ environment, folder: stands, platform: 'linux' }, '/srv/clone')

  it('is by its name where the shell finds it', () => {
    expect(from('/srv/clone', { PATH: `/nowhere:${join(folder, 'bin')}` })).toBe('quorate')
  })

  it('is with .cmd on Windows, where PowerShell would take a script that it may not run', async () => {
    const onWindows = () =>
      findInvocation({ environment: { Path: folder }, folder: '/srv/clone', platform: 'win32' }, '/srv/clone')
    expect(onWindows()).toBe('npm.cmd start --')
    await writeFile(join(folder, 'quorate.cmd'), '', { mode: 0o755 })
    expect(onWindows()).toBe('quorate.cmd')
  })

  it('is by npm in the clone, and by its file from elsewhere', () => {
    expect(from('/srv/clone', { PATH: '/nowhere' })).toBe('npm start --')
    expect(from('/home/a', { PATH: '' })).toBe('node /srv/clone/dist/bin.js')
    expect(from('/srv/clone', { INIT_CWD: '/home/a' })).toBe('node /srv/clone/dist/bin.js')
    expect(findInvocation({ environment: {}, folder: '/', platform: 'linux' }, '/srv/my clone')).toBe(
      'node "/srv/my clone/dist/bin.js"'
    )
  })
})

describe('a text that names a command', () => {
  const names = Object.keys(en.cli.commands)
  const said = (text: string) => withInvocation(text, names, () => 'npm start --')

  it.each([
    ['Run: quorate up', 'Run: npm start -- up'],
    ['`quorate goto` and `quorate reset`', '`npm start -- goto` and `npm start -- reset`'],
    ['QUORATE_HOME=… quorate --engine lxd up', 'QUORATE_HOME=… npm start -- --engine lxd up'],
    ['查看命令的用法：quorate 命令 --help', '查看命令的用法：npm start -- 命令 --help'],
    ['There is a pool named quorate that was not made here.', 'There is a pool named quorate that was not made here.'],
    ['the partition is quorate again', 'the partition is quorate again'],
    ['cd /srv/quorate labs', 'cd /srv/quorate labs']
  ])('%j becomes %j', (text, expected) => {
    expect(said(text)).toBe(expected)
  })

  it('advises to mend the engine that was asked for', () => {
    expect(withEngine('Run as root: quorate doctor --fix', 'incus')).toBe(
      'Run as root: quorate doctor --engine incus --fix'
    )
    expect(withEngine('quorate doctor --engine vagrant --fix', 'incus')).toBe('quorate doctor --engine vagrant --fix')
    expect(withEngine('Run: quorate doctor --fix', undefined)).toBe('Run: quorate doctor --fix')
  })

  it.each([en, zhCN])('advises the virtual machine only outside of it', (catalogue) => {
    const advice = () => typeable(catalogue, () => 'npm start --').errors['no-package-manager']({ packages: 'lxd' }).fix
    const outside = advice()
    expect(outside).toMatch(/QUORATE_VM=lima npm start -- up$/)
    onTestFinished(() => void vi.unstubAllEnvs())
    vi.stubEnv('QUORATE_LAUNCHER', 'npm start --')
    expect(advice()).toBe(/^[^.。]+[.。]/.exec(outside)?.[0])
  })

  it('names one that exists, in every language', () => {
    const known = new Set(commands.map(({ syntax }) => syntax.split(' ')[0]))
    const unknown = [en, zhCN].flatMap((catalogue) =>
      [...textsIn(catalogue).matchAll(/(?<![\w./-])quorate (?<word>[a-z][a-z-]*)/g)].flatMap(({ groups }) =>
        known.has(groups?.['word']) ? [] : [groups?.['word']]
      )
    )
    expect(unknown).toEqual([])
  })

  it('is changed in errors, nested texts and functions of a catalogue alike', () => {
    const { cli, errors } = typeable(en, () => 'npm start --')
    expect(errors['lab-absent']({}).fix).toBe('Run: npm start -- up')
    expect(cli.status.next).toBe('Next: npm start -- up')
    expect(cli.solve.passed('ntp')).toContain('npm start -- check ntp')
    expect([...cli.yesWords]).toContain('y')
  })
})

/** All words of a catalogue, those in the sources of its functions included. */
const textsIn = (value: unknown): string => {
  if (typeof value === 'string' || typeof value === 'function') return `${value}\n`
  return typeof value === 'object' && value !== null ? Object.values(value).map(textsIn).join('') : ''
}
