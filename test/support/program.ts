import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdirSync } from 'node:fs'
import { delimiter, join } from 'node:path'
import { listPathFolders } from '../../src/base/own-process/invocation.ts'
import { rootFolder } from '../../src/base/root.ts'
import type { Controllers } from '../../src/engines/engine.ts'
import { openEngine } from '../../src/engines/open.ts'
import { locateHome } from '../../src/progress/store/home.ts'
import { getTestbedIdentity, readManifest } from '../../src/progress/store/manifest.ts'
import { findFreePrefix } from '../../src/testbed/machines/addresses.ts'

/** A run of the tests beside another run needs its own lab, with its own addresses. */
const labName = process.env['QUORATE_TEST_LAB']
const prefixesOfLabs: Readonly<Record<string, string>> = { second: '10.107', third: '10.127' }

/** The built program, run as a learner would run it, with a home of its own. */
export const testHome = join(rootFolder, '.cache', labName ? `e2e-home-${labName}` : 'e2e-home')
export const program = join(rootFolder, 'dist', 'bin.js')

mkdirSync(testHome, { recursive: true })

export const environment = {
  ...process.env,
  QUORATE_HOME: testHome,
  LANG: 'C.UTF-8',
  LC_ALL: '',
  NO_COLOR: '1'
}

/** A developer may have the command, but a new learner does not. */
export const pathWithoutQuorate = listPathFolders(process.env)
  .filter((folder) => !existsSync(join(folder, 'quorate')))
  .join(delimiter)

/**
 * The networks of the tests are not those of a lab that somebody may have on this machine: neither of one that is up,
 * nor, as far as can be known, of one whose engine is stopped.
 */
export const testPrefix =
  (await readManifest(locateHome(environment)))?.prefix ?? findFreePrefix(prefixesOfLabs[labName ?? ''] ?? '10.87')

/** The result of a run of the program. */
export interface Ran {
  readonly code: number
  readonly stdout: string
  readonly stderr: string
}

/** A run that goes on. */
export interface Running {
  readonly child: ChildProcess
  /** Resolves as soon as standard error has the text; rejects when the program ends without it. */
  saw(text: string): Promise<void>
  readonly done: Promise<Ran>
}

/** Starts `quorate` with arguments. */
export const begin = (args: readonly string[], more: NodeJS.ProcessEnv = {}): Running => {
  const child = spawn(process.execPath, [program, ...args], {
    env: { ...environment, ...more },
    stdio: ['ignore', 'pipe', 'pipe']
  })
  const output = { stdout: '', stderr: '' }
  const waiting = new Set<() => void>()
  for (const stream of ['stdout', 'stderr'] as const) {
    child[stream].setEncoding('utf8')
    child[stream].on('data', (chunk: string) => {
      output[stream] += chunk
      for (const look of waiting) look()
    })
  }
  const done = once(child, 'close').then(() => ({
    ...output,
    code: child.exitCode ?? (child.signalCode === 'SIGKILL' ? 137 : 1)
  }))
  let ended = false
  void done.then(() => {
    ended = true
    for (const look of waiting) look()
  })
  return {
    child,
    done,
    saw: (text) =>
      new Promise((resolve, reject) => {
        const look = (): void => {
          if (output.stderr.includes(text)) resolve()
          else if (ended) reject(new Error(`ended without «${text}»: ${output.stderr}`))
          else return
          waiting.delete(look)
        }
        waiting.add(look)
        look()
      })
  }
}

/** Runs `quorate` with arguments to its end. */
export const quorate = (args: readonly string[], more: NodeJS.ProcessEnv = {}): Promise<Ran> => begin(args, more).done

/** Runs `quorate … --json` and gives its document; the exit code must be the one that is expected. */
export const json = async (args: readonly string[], expected = 0): Promise<Record<string, never>> => {
  const ran = await quorate(['--json', ...args])
  if (ran.code !== expected) throw new Error(`exit code ${ran.code} of ${args.join(' ')}: ${ran.stdout}${ran.stderr}`)
  return JSON.parse(ran.stdout)
}

/** The lab of the tests as it was made, whatever tests before did to it. */
export const upUntouched = async (): Promise<void> => {
  for (const args of [
    ['up', '--prefix', testPrefix],
    ['snapshot', 'restore', 'untouched', '--yes']
  ]) {
    const ran = await quorate(args)
    if (ran.code !== 0) throw new Error(`exit code ${ran.code} of ${args.join(' ')}: ${ran.stderr}`)
  }
}

/** Does something to the controllers of the tests' lab behind the back of the program. */
export const withControllers = async <T>(use: (controllers: Controllers) => Promise<T>): Promise<T> => {
  const home = locateHome(environment)
  const manifest = await readManifest(home)
  if (manifest === undefined) throw new Error('no lab')
  const controllers = await (await openEngine(manifest.engine, home)).controllers(getTestbedIdentity(manifest))
  try {
    return await use(controllers)
  } finally {
    controllers[Symbol.dispose]()
  }
}

/** Runs a script on a controller, or on `all`; it must succeed. */
export const on = async (node: string, script: string): Promise<void> => {
  const { code, stderr } = await quorate(['exec', node, '--', 'sh', '-c', script])
  if (code !== 0) throw new Error(`exit code ${code} of «${script}» on ${node}: ${stderr}`)
}
