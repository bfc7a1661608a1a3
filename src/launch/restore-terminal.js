import { spawnSync } from 'node:child_process'
import { toExitCode } from './child.js'

/** This text ends the UI's modes: mouse reports, bracketed paste, held output, hidden cursor, alternate screen. */
const resetModes = ['?1006l', '?1000l', '?2004l', '?2026l', '?25h', '?1049l'].map((mode) => `\u001b[${mode}`).join('')

/**
 * Restores the terminal after a program that was killed, and could not do so itself.
 * @param {number} exitCode of the program
 */
export const restoreTerminal = (exitCode) => {
  if (exitCode === toExitCode('SIGKILL') && process.stdout.isTTY) {
    process.stdout.write(resetModes)
    // stty turns echo and line editing on again. Windows has no stty and does not need it.
    spawnSync('stty', ['sane'], { stdio: 'inherit' })
  }
  return exitCode
}
