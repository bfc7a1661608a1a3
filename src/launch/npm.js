// This module runs npm for the setup.

import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { run, toExitCode } from './child.js'
import { isFullDisk, SetupFailed } from './setup-errors.js'

/**
 * These options override the user's configuration and the options of an outer npm, such as `npm install -g`.
 * Scripts of packages never run.
 */
const fixedOptions = [
  '--ignore-scripts',
  '--no-global',
  '--location=project',
  '--no-dry-run',
  '--no-audit',
  '--no-fund'
]

/** npm prints this for a file that it could not unpack, and still exits with 0. */
const isIncomplete = /TAR_ENTRY_ERROR/

/** Returns as much of npm's output as fits a screen. */
const lastLines = (/** @type {string} */ text) => text.trimEnd().split('\n').slice(-20).join('\n')

/** Writes a dot each second while npm runs. @returns a function that stops it */
const showActivity = () => {
  if (!process.stderr.isTTY) return () => undefined
  const timer = setInterval(() => process.stderr.write('.'), 1000)
  return () => {
    clearInterval(timer)
    process.stderr.write('\n')
  }
}

/**
 * Runs npm. After an interruption or a fatal error it is killed at once: tidying up its half-made folder, which is
 * removed anyway, would take it 15 seconds.
 * @param {readonly string[]} argv
 * @param {{ folder: string, environment: NodeJS.ProcessEnv, messages: import('./messages.js').Messages }} options
 * @throws {SetupFailed}
 */
export const runNpm = async (argv, { folder, environment, messages }) => {
  let output = ''
  /** @type {NodeJS.Signals | undefined} */
  let interruptedBy
  const stopActivity = showActivity()
  const words = [...argv, ...fixedOptions]
  // npm is a batch file on Windows, and Node warns unless a shell gets one line. No word here needs quotes.
  const shell = process.platform === 'win32'
  const exitCode = await run(
    shell ? ['npm', ...words].join(' ') : 'npm',
    shell ? [] : words,
    {
      cwd: folder,
      // An old npm under a newer Node causes warnings that the person cannot do anything about.
      env: { ...environment, NODE_NO_WARNINGS: '1' },
      shell,
      stdio: ['ignore', 2, 'pipe']
    },
    {
      onSignal: (child, signal) => {
        interruptedBy = signal
        child.kill('SIGKILL')
      },
      onStart: (child) => {
        child.stderr?.setEncoding('utf8').on('data', (text) => {
          output += text
          if (isIncomplete.test(output)) child.kill('SIGKILL')
        })
      }
    }
  )
    .catch(() => {
      throw new SetupFailed(3, messages.notFound({ program: 'npm' }))
    })
    .finally(stopActivity)
  if (interruptedBy !== undefined) throw new SetupFailed(toExitCode(interruptedBy))
  if (exitCode === 0 && !isIncomplete.test(output)) return
  if (isFullDisk(output)) throw new SetupFailed(3, messages.diskFull({ folder }))
  throw new SetupFailed(
    3,
    `${lastLines(output)}\n${messages.failed({ command: ['npm', ...argv].join(' ') })}`.trimStart()
  )
}

/**
 * @param {string} file
 * @returns {any} undefined if it is missing or damaged
 */
const readJson = (file) => {
  try {
    return JSON.parse(readFileSync(file, 'utf8'))
  } catch {
    return undefined
  }
}

/**
 * Tests whether all packages of the lock file are installed. Optional packages are mostly for other platforms.
 * @param {string} folder
 */
export const hasPackages = (folder) =>
  Object.entries(readJson(join(folder, 'package-lock.json'))?.packages ?? {}).every(
    ([path, { version, optional }]) =>
      path === '' || optional || readJson(join(folder, path, 'package.json'))?.version === version
  )
