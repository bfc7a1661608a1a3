import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { rootFolder } from '../../src/base/root.ts'

export const programFile = join(rootFolder, 'dist', 'bin.js')

/** Makes the environment for runs by tools: in English, with a home in `.cache` that persists between runs. */
export const makeToolEnvironment = (home: string, more: NodeJS.ProcessEnv = {}): NodeJS.ProcessEnv => ({
  ...process.env,
  QUORATE_HOME: join(rootFolder, '.cache', home),
  LANG: 'C.UTF-8',
  LC_ALL: '',
  ...more
})

/** Runs the program until it exits. Exit code 1 is no error: it means that a check failed. */
export const runProgram = async (environment: NodeJS.ProcessEnv, ...argv: readonly string[]): Promise<void> => {
  const child = spawn(process.execPath, [programFile, ...argv, '--yes'], {
    stdio: ['ignore', 'ignore', process.env['VERBOSE'] ? 'inherit' : 'ignore'],
    env: environment
  })
  const [exitCode] = await once(child, 'exit')
  if (exitCode !== 0 && exitCode !== 1) throw new Error(`quorate ${argv.join(' ')} ended with ${exitCode}`)
}
