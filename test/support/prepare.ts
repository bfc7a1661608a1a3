// Installs what the tests need on this machine, with permission. It runs before Vitest, which would draw over a question,
// also over that of sudo. `--yes` is the permission; exit code 0 means that it was given. `--engine` and `--browser` include those.

import { createInterface } from 'node:readline/promises'
import { quoteCommand, runInForeground } from '../../src/base/programs/foreground.ts'
import { runProgram } from '../../src/base/programs/run.ts'
import { createHost } from '../../src/engines/host.ts'
import { buildProxyOption } from '../../src/testbed/machines/as-root.ts'
import { packagesToInstall } from './programs.ts'

const isAllowed = process.argv.includes('--yes')

/** The changes for the tests on real controllers, if they can run here and cannot run yet. */
const engineChanges = async (): Promise<readonly string[]> => {
  const { obstacles, installs, isUsable } = await (await import('./engine-needs.ts')).findEngineNeeds()
  return obstacles.length > 0 || isUsable ? [] : installs
}

const ask = async (): Promise<boolean> => {
  const terminal = createInterface({ input: process.stdin, output: process.stdout })
  terminal.on('SIGINT', () => process.exit(130))
  // Ctrl-D is a no.
  const answer = await terminal.question('Make them? Without them, some tests are skipped. [y/N] ').catch(() => '')
  terminal.close()
  return /^y(?:es)?$/i.test(answer.trim())
}

/** A failure is not fatal: the tests that lack something say so. */
const runOrGoOn = async (file: string, args: readonly string[], environment = {}): Promise<void> => {
  if ((await runInForeground(file, args, { environment })) === 130) process.exit(130)
}

const install = async (packages: readonly string[]): Promise<void> => {
  const apt = 'DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=300'
  const script = `${apt} update; ${apt} install --no-install-recommends ${quoteCommand(packages)} >/dev/null`
  const { user, findProgram } = createHost(runProgram)
  if (user === 'root') return runOrGoOn('sh', ['-c', script])
  // Debian installs no sudo where root was given a password.
  if ((await findProgram('sudo')) === undefined)
    return runOrGoOn('su', ['--login', ...buildProxyOption('--whitelist-environment'), '-c', script])
  return runOrGoOn('sudo', [
    ...(process.stdin.isTTY ? [] : ['-n']),
    ...buildProxyOption('--preserve-env'),
    'sh',
    '-c',
    script
  ])
}

const packages = packagesToInstall().filter((name) => name !== 'chromium' || process.argv.includes('--browser'))
const ofEngine = process.argv.includes('--engine') ? await engineChanges() : []
const changes = [
  ...(packages.length > 0 ? [`Install programs that the tests run, as root: ${packages.join(' ')}.`] : []),
  ...ofEngine
]
if (changes.length === 0) process.exit(1)

process.stdout.write(`${['The tests need these changes to your machine:', ...changes].join('\n  - ')}\n`)
if (!isAllowed && !(await ask())) process.exit(1)
if (packages.length > 0) await install(packages)
if (ofEngine.length > 0) {
  const { program, testHome } = await import('./program.ts')
  await runOrGoOn(process.execPath, [program, 'doctor', '--fix', '--yes'], { QUORATE_HOME: testHome })
}
