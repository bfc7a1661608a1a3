import { spawn } from 'node:child_process'
import { closeSync, mkdirSync, openSync } from 'node:fs'
import { dirname } from 'node:path'

/** A background program outlives this process. */
export interface BackgroundProgram {
  readonly file: string
  readonly args: readonly string[]
  readonly environment: NodeJS.ProcessEnv
  /** The output is appended to this file. */
  readonly log: string
}

/** Starts a program in its own session, without a terminal and without this process's signals. Failures are ignored. */
export const startInBackground = ({ file, args, environment, log }: BackgroundProgram): void => {
  mkdirSync(dirname(log), { recursive: true, mode: 0o700 })
  const output = openSync(log, 'a', 0o600)
  try {
    // In another folder, the program could keep a disk from being unmounted.
    const child = spawn(file, args, {
      detached: true,
      windowsHide: true,
      cwd: '/',
      env: environment,
      stdio: ['ignore', output, output]
    })
    child.on('error', () => undefined)
    child.unref()
  } finally {
    closeSync(output)
  }
}
