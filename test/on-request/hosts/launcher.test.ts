// The two ends of the launcher with real programs: the versions of npm that pack Quorate, and a Debian 13 without Node.

import { globSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { execa } from 'execa'
import { describe, expect, it } from 'vitest'
import { rootFolder } from '../../../src/base/root.ts'
import { addWindowsNpm, computerWith } from '../../cli/vm/computer.ts'
import { folderWith } from '../../support/folder.ts'
import { debianRoot, npmPackage } from './parts.ts'

/** The machine only keeps the package that it is sent. */
const keepPackage = 'case "$*" in *"cat >/root/quorate.tgz") cat >"$STAND_IN/sent.tgz" ;; esac'

describe.each(['10.9.11', '11.19.1'])('with npm %s, the launcher sends a whole Quorate', (version) => {
  it.each(['a clone', 'an installed package'])('from %s', async (source) => {
    const { file, addProgram, environment } = computerWith('lima', folderWith({}), ['sh', '-c', keepPackage])
    addProgram('bin/npm', `exec '${process.execPath}' '${await npmPackage('npm', version)}/bin/npm-cli.js' "$@"`)
    const run = execa({ env: environment, cwd: file('') })
    const install = async (packed: string, prefix: string): Promise<string> => {
      await run('npm', ['install', '--global', '--prefix', file(prefix), file(packed)])
      return file(`${prefix}/lib/node_modules/quorate`)
    }
    const original = await install((await run('npm', ['pack', '--silent', rootFolder])).stdout, 'my programs')
    await run(process.execPath, [join(source === 'a clone' ? rootFolder : original, 'dist/bin.js'), 'up'])
    const sent = await install('sent.tgz', 'machine')
    // Without the cache that a start leaves: a glob skips hidden folders.
    const filesOf = (cwd: string) => globSync('**', { cwd }).sort()
    expect(filesOf(sent)).toEqual(filesOf(original))
    await run(file('machine/bin/quorate'), ['lint'], { env: { QUORATE_VM: '' } })
  })
})

describe("in WSL's Debian, which has no Node but finds the npm of Windows", () => {
  it('lab-host.sh installs Node and the package, and creates the user', async () => {
    // The engine needs a kernel of its own, as in lab-host.test.ts. So this package only says how it is called.
    const folder = folderWith({
      'package/package.json': JSON.stringify({ name: 'quorate', version: '0.0.0', bin: 'quorate.js' }),
      'package/quorate.js': '#!/usr/bin/env node\nconsole.log("called:", process.execPath, ...process.argv.slice(2))'
    })
    const root = join(folder, 'root')
    await execa('cp', ['-a', await debianRoot('wsl', 'passwd', 'sudo', 'procps'), root])
    await execa('tar', ['-czf', join(root, 'root/quorate.tgz'), '-C', folder, 'package'])
    writeFileSync(join(root, 'root/lab-host.sh'), readFileSync('src/cli/vm/lab-host.sh'))
    const inRoot = `shift; mount -t proc proc "$0/proc"; exec chroot "$0" env -i HOME=/root PATH=/usr/sbin:/usr/bin "$@"`
    const isolated = ['unshare', '--mount', '--pid', '--kill-child', 'sh', '-ec', inRoot, root]
    const { file, environment } = computerWith('wsl', folder, isolated)
    const wsl = (...args: readonly string[]) => execa(file('bin/wsl.exe'), args, { env: environment })
    const asRoot = (script: string) =>
      wsl(...'--distribution quorate --user root --cd /tmp --exec sh -ec'.split(' '), script)
    writeFileSync(file('state'), 'Stopped')
    await asRoot(addWindowsNpm)
    expect((await asRoot('command -v node || command -v npm')).stdout).toBe('/mnt/c/Program Files/nodejs/npm')

    const { stdout } = await asRoot('sh /root/lab-host.sh /root/quorate.tgz student')
    expect(stdout).toContain('called: /usr/bin/node doctor --fix --yes --user student')
    expect((await asRoot('sudo -u student sudo -n id -u')).stdout).toBe('0')
  })
})
