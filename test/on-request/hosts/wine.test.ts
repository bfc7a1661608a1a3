// Windows' own Node and npm under Debian's Wine, so that the branches for `win32` run. Each test goes on from the one before.

import { cpSync, linkSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { execa } from 'execa'
import { beforeAll, describe, expect, it } from 'vitest'
import { rootFolder } from '../../../src/base/root.ts'
import { findNodePackage } from '../../../src/launch/node-version.js'
import { debianCache } from '../../support/debian.ts'
import { quorate } from '../../support/program.ts'
import { cached, debianRoot, npmPackage } from './parts.ts'

/** It is kept, so that only the first run installs the packages of the clone. */
const computer = join(debianCache, 'windows')
const onC = (...names: readonly string[]): string => join(computer, 'prefix/drive_c', ...names)
const clone = 'Ada 王/my quorate'

/** Wine takes the language from the name of a locale, which has to exist. */
const inWine = `root=$1; mount -t proc proc "$root/proc"; mount --rbind /dev "$root/dev"; mount --bind "$2" "$root/mnt"
cp /etc/hosts /etc/resolv.conf "$root/etc"; ln -sfn C.utf8 "$root/usr/lib/locale/zh_CN.utf8"; exec chroot "$root" sh -c "$3"`

/** Node cannot write into a pipe of Linux there, so the output goes through a file. */
const wine = async (script: string, variables: NodeJS.ProcessEnv = {}) => {
  const env = {
    ...{ PATH: '/usr/sbin:/usr/bin', HOME: '/mnt', LANG: 'C.UTF-8', WINEPREFIX: '/mnt/prefix', WINEDEBUG: '-all' },
    ...{ WINEPATH: 'C:\\Program Files\\nodejs', XDG_RUNTIME_DIR: '/tmp', ...variables }
  }
  const whole = `(${script}) </dev/null >/mnt/output 2>&1; code=$?; wineserver --wait; exit $code`
  const isolated = ['--mount', '--pid', '--kill-child', 'sh', '-ec', inWine, 'sh']
  const root = await debianRoot('wine', 'wine', 'wine64')
  const { exitCode } = await execa('unshare', [...isolated, root, computer, whole], {
    env,
    extendEnv: false,
    reject: false
  })
  return { exitCode, output: readFileSync(join(computer, 'output'), 'utf8') }
}

let settings: NodeJS.ProcessEnv

/** Types a line into cmd.exe, in the clone. Windows has no LANG. @returns its output */
const type = async (line: string, variables: NodeJS.ProcessEnv = {}): Promise<string> => {
  const script = `cd '/mnt/prefix/drive_c/${clone}'; wine cmd /c 'set LANG=&set LC_ALL=&%LINE%'`
  const { exitCode, output } = await wine(script, { ...settings, LINE: line, ...variables })
  expect(exitCode, output).toBe(0)
  return output
}

/** The stand-in as a program of Windows, so that its arguments go through the quoting of that system. */
const makeWsl = async (path: string, node: string): Promise<void> => {
  const [main, blob, configuration] = [`${path}.cjs`, `${path}.blob`, `${path}.json`]
  const load = "require('node:module').createRequire(process.execPath)(process.env.STAND_IN + '/stand-in.mjs')"
  writeFileSync(main, `process.argv.splice(2, 0, 'wsl'); ${load}`)
  writeFileSync(configuration, JSON.stringify({ main, output: blob, disableExperimentalSEAWarning: true }))
  const { name = '', version = '' } = findNodePackage('linux', 'x64') ?? {}
  await execa(join(await npmPackage(name, version), 'bin/node'), ['--experimental-sea-config', configuration])
  cpSync(node, path)
  const postject = join(await npmPackage('postject', '1.0.0-alpha.6'), 'dist/cli.js')
  const fuse = ['--sentinel-fuse', 'NODE_SEA_FUSE_fce680ab2cc467b6e072b8b5df1996b2']
  await execa(process.execPath, [postject, path, 'NODE_SEA_BLOB', blob, ...fuse])
}

/** The machine notes each command, keeps the package, and has every value of a byte in each file that is fetched. */
const machine = `const fs = require('node:fs')
const call = JSON.stringify(process.argv.slice(2))
fs.appendFileSync('C:/stand-in/commands', call + '\\n')
if (call.includes('cat >/root/quorate.tgz')) fs.writeFileSync('C:/stand-in/sent.tgz', fs.readFileSync(0))
if (call.includes('rm \\\\"./$1')) fs.writeSync(1, Uint8Array.from({ length: 256 }, (_, byte) => byte))`

const commandsInside = (): string[][] =>
  readFileSync(onC('stand-in/commands'), 'utf8')
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line))

describe.runIf(process.arch === 'x64')('a clone on Windows, in a folder with spaces and Chinese', () => {
  beforeAll(async () => {
    mkdirSync(computer, { recursive: true })
    await wine('wineboot --init')
    const { name = '', version = '' } = findNodePackage('win32', 'x64') ?? {}
    const [node, npm] = [join(await npmPackage(name, version), 'bin/node.exe'), await npmPackage('npm', '11.19.1')]
    cpSync(npm, onC('Program Files/nodejs/node_modules/npm'), { recursive: true })
    cpSync(node, onC('Program Files/nodejs/node.exe'))
    for (const file of ['npm', 'npm.cmd', 'npm.ps1']) cpSync(join(npm, 'bin', file), onC('Program Files/nodejs', file))
    for (const folder of ['stand-in', 'Program Files/WSL', 'users/root/AppData/Local/quorate', `${clone}/out`]) {
      rmSync(onC(folder), { recursive: true, force: true })
      mkdirSync(onC(folder), { recursive: true })
    }
    const wsl = await cached(`wsl-${version}.exe`, (path) => makeWsl(path, node))
    for (const folder of ['Program Files/WSL', 'windows/system32']) {
      rmSync(onC(folder, 'wsl.exe'), { force: true })
      linkSync(wsl, onC(folder, 'wsl.exe'))
    }
    cpSync('test/cli/vm/stand-in.js', onC('stand-in/stand-in.mjs'))
    writeFileSync(onC('stand-in/machine.cjs'), machine)
    writeFileSync(onC('stand-in/inside.json'), JSON.stringify(['node', 'C:/stand-in/machine.cjs']))
    for (const name of ['src', 'labs', 'package.json', 'package-lock.json', '.npmrc', 'tsconfig.json']) {
      rmSync(onC(clone, name), { recursive: true, force: true })
      cpSync(join(rootFolder, name), onC(clone, name), { recursive: true })
    }
    // The way to the registry is that of this machine.
    const certificates = process.env['NODE_EXTRA_CA_CERTS']
    if (certificates) cpSync(certificates, onC('stand-in/certificates.pem'), { dereference: true })
    settings = {
      STAND_IN: 'C:/stand-in',
      npm_config_registry: (await execa('npm', ['config', 'get', 'registry'])).stdout,
      NODE_EXTRA_CA_CERTS: certificates && 'C:/stand-in/certificates.pem'
    }
  })

  it('is set up by npm.cmd start, and advises a command that PowerShell runs', async () => {
    expect(await type('npm.cmd start -- doctor')).toMatch(/WSL 2\.7\.3 is installed.*Run: npm\.cmd start -- up/)
  })

  it('speaks Chinese where Windows does', async () => {
    expect(await type('node dist\\bin.js doctor', { LC_ALL: 'zh_CN.UTF-8' })).toContain('已安装 WSL')
  })

  it('finds no fault in the course', async () => {
    await type(`npm.cmd start -- lint "C:\\${clone.replace('/', '\\')}\\labs"`)
  })

  it('writes the same gradebook as on Linux', async () => {
    for (const name of ['submission-1.quorate', 'submission-1-solved.quorate'])
      cpSync(join('test/fixtures/released', name), onC(clone, 'out/handed in', name))
    await type('npm.cmd start -- gradebook "out\\handed in" --out "out\\成绩 1.csv"')
    const expected = onC(clone, 'out/linux.csv')
    await quorate(['gradebook', onC(clone, 'out/handed in'), '--out', expected])
    const withItsPaths = readFileSync(expected, 'utf8').replaceAll(onC(clone, 'out/handed in/'), 'out\\handed in\\')
    expect(readFileSync(onC(clone, 'out/成绩 1.csv'), 'utf8')).toBe(withItsPaths)
  })

  it('makes the machine, sends it a package that runs on Linux, and keeps it running', async () => {
    expect(await type('npm.cmd start')).toContain('C:\\Program Files\\WSL\\wsl.exe')
    expect(commandsInside().flat()).toEqual(
      expect.arrayContaining(['QUORATE_LAUNCHER=npm.cmd start --', '/run/quorate-keeper', '/root/lab-host.sh'])
    )
    await execa('tar', ['-xf', 'sent.tgz'], { cwd: onC('stand-in') })
    await execa(process.execPath, [onC('stand-in/package/dist/bin.js'), 'lint'])
  })

  it('passes quotes, spaces and Chinese on to the machine', async () => {
    await type('node dist\\bin.js exec all -- sh -c "echo \\"高 可用\\" $HOME" "" C:\\end\\')
    const passed = commandsInside().find((command) => command.includes('exec'))
    expect(passed?.slice(-5)).toEqual(['sh', '-c', 'echo "高 可用" $HOME', '', 'C:\\end\\'])
  })

  it('gets a submission out byte for byte', async () => {
    await type(`npm.cmd start -- submit --student ada --out "out\\ada's work.quorate"`)
    expect(commandsInside().at(-1)?.at(-1)).toBe("ada's work.quorate")
    expect([...readFileSync(onC(clone, "out/ada's work.quorate"))]).toEqual([...Array(256).keys()])
  })
})
