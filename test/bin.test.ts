import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { chmodSync, readdirSync, readFileSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import * as esbuild from 'esbuild'
import { describe, expect, it } from 'vitest'
import { findNodePackage } from '../src/launch/node-version.js'
import { folderWith } from './support/folder.ts'

/** An npm that brings this Node, or fails. */
const npm = `#!/bin/sh
echo "$NPM_SAYS" >&2
[ "$NPM_SAYS" = "no network" ] && exit 1
while [ "$1" != --prefix ]; do shift; done
mkdir -p "$(dirname "$2/${findNodePackage(process.platform, process.arch)?.program}")"
ln -s "\${NODE_IS:-${process.execPath}}" "$2/${findNodePackage(process.platform, process.arch)?.program}"
`

/** The program's start, installed as a package whose command line only says how it was called. */
const installedPackage = async () => {
  const bin = await esbuild.transform(readFileSync('src/bin.ts', 'utf8'), { loader: 'ts', format: 'esm' })
  const launcher = readdirSync('src/launch').filter((file) => file.endsWith('.js'))
  const folder = folderWith({
    'package.json': '{ "type": "module" }',
    'src/bin.js': bin.code.replace('./cli/main.ts', './main.js').replace('./lab/store/home.ts', './home.js'),
    'src/main.js': `
export const main = async (argv) => {
  const timer = argv.includes('wait') ? setInterval(() => undefined, 1000) : undefined
  const signalled = new Promise((resolve) => process.on('SIGTERM', () => resolve(9)))
  console.log(argv.slice(2).join())
  return timer === undefined ? 7 : signalled.finally(() => clearInterval(timer))
}`,
    'src/home.js': 'export const locateHome = ({ QUORATE_HOME }) => ({ cache: QUORATE_HOME })',
    'disguise.js': `
if (process.env.VERSION) Object.defineProperty(process, 'versions', { value: { ...process.versions, node: process.env.VERSION } })
delete process.env.VERSION`,
    'programs/npm': npm,
    ...Object.fromEntries(launcher.map((file) => [`src/launch/${file}`, readFileSync(`src/launch/${file}`, 'utf8')]))
  })
  chmodSync(join(folder, 'programs/npm'), 0o755)
  const argv = ['--import', join(folder, 'disguise.js'), join(folder, 'src/bin.js')]
  const environmentFor = (version: string): NodeJS.ProcessEnv => ({
    ...process.env,
    LC_ALL: 'C.UTF-8',
    QUORATE_HOME: join(folder, 'home'),
    PATH: [join(folder, 'programs'), process.env['PATH']].join(delimiter),
    VERSION: version
  })
  return {
    /** Runs it under a Node that says it is of a version. */
    start: (version: string, environment: NodeJS.ProcessEnv = {}) => {
      const { status, stdout, stderr } = spawnSync(process.execPath, [...argv, 'labs', '--json'], {
        encoding: 'utf8',
        env: { ...environmentFor(version), ...environment }
      })
      return { exitCode: status, stdout, stderr }
    },
    /** The same for a command that goes on until it gets SIGTERM. */
    startWaiting: (version: string) =>
      spawn(process.execPath, [...argv, 'wait'], {
        stdio: ['ignore', 'pipe', 'ignore'],
        env: environmentFor(version)
      })
  }
}

describe('the program', () => {
  it.each(['26.0.0', '27.1.0'])('runs its command line under Node %s', async (version) => {
    const { start } = await installedPackage()
    expect(start(version)).toEqual({ exitCode: 7, stdout: 'labs,--json\n', stderr: '' })
  })

  it.each(['18.20.4', '20.20.2', '24.21.0'])('fetches a newer Node once where it is started by %s', async (version) => {
    const { start } = await installedPackage()
    const first = start(version)
    expect(first).toMatchObject({ exitCode: 7, stdout: 'labs,--json\n' })
    expect(first.stderr).toContain(`This machine has Node ${version} and Quorate needs 26 or newer`)
    expect(start(version)).toEqual({ exitCode: 7, stdout: 'labs,--json\n', stderr: '' })
  })

  it('names the missing library where the fetched Node does not start, and keeps no such Node', async () => {
    const { start } = await installedPackage()
    const first = start('20.20.2', { NODE_IS: '/bin/false' })
    expect(first).toMatchObject({ exitCode: 3, stdout: '' })
    expect(first.stderr).toContain('Install the package libatomic1')
    expect(start('20.20.2').exitCode).toBe(7)
  })

  it('hands signals on where it is started by an older Node', async () => {
    const { startWaiting } = await installedPackage()
    const program = startWaiting('20.20.2')
    await once(program.stdout, 'data')
    program.kill('SIGTERM')
    expect(await once(program, 'exit')).toEqual([9, null])
  })

  it('ends with 3 and says why, in the language of the environment, where it cannot fetch one', async () => {
    const { start } = await installedPackage()
    const english = start('20.20.2', { NPM_SAYS: 'no network' })
    expect(english).toMatchObject({ exitCode: 3, stdout: '' })
    expect(english.stderr).toContain('no network\nQuorate could not be set up')
    expect(start('20.20.2', { NPM_SAYS: 'no network', LC_ALL: 'zh_CN.UTF-8' }).stderr).toContain('Quorate 没有准备好')
  })
})
