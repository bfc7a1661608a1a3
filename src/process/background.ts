import { spawn } from 'node:child_process'
import { closeSync, mkdirSync, openSync } from 'node:fs'
import { dirname } from 'node:path'

/** A program that outlives this process. */
export interface BackgroundProgram {
  readonly file: string
  readonly args: readonly string[]
  readonly environment: NodeJS.ProcessEnv
  /** The file to which its output is appended. */
  readonly log: string
}

/** Starts a program in its own session, without a terminal and without the signals for this process. Failures are ignored. */
export const startInBackground = ({ file, args, environment, log }: BackgroundProgram): void => {
  mkdirSync(dirname(log), { recursive: true, mode: 0o700 })
  const output = openSync(log, 'a', 0o600)
  try {
    // In another folder it could keep a disk from being unmounted.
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
