import { spawn } from 'node:child_process'
import { constants } from 'node:os'

/** @type {readonly NodeJS.Signals[]} */
const handled = ['SIGINT', 'SIGTERM', 'SIGHUP']

/** @param {NodeJS.Signals} signal */
export const toExitCode = (signal) => 128 + constants.signals[signal]

/**
 * Passes a signal on to the child, except for Ctrl-C at a terminal, which reaches the whole foreground group.
 * @param {import('node:child_process').ChildProcess} child
 * @param {NodeJS.Signals} signal
 */
const relay = (child, signal) => {
  if (signal !== 'SIGINT' || !process.stdin.isTTY) child.kill(signal)
}

/**
 * Runs a program in this terminal and waits for its end.
 * @param {string} file
 * @param {readonly string[]} argv
 * @param {import('node:child_process').SpawnOptions} options
 * @param {object} [listeners]
 * @param {typeof relay} [listeners.onSignal] called for signals to this process, which do not end it meanwhile
 * @param {(child: import('node:child_process').ChildProcess) => void} [listeners.onStart]
 * @returns {Promise<number>} its exit code, as in a shell
 */
export const run = (file, argv, options, { onSignal = relay, onStart } = {}) =>
  new Promise((resolve, reject) => {
    const child = spawn(file, argv, { stdio: 'inherit', ...options })
    /** @param {NodeJS.Signals} signal */
    const listener = (signal) => onSignal(child, signal)
    for (const signal of handled) process.on(signal, listener)
    const settle = () => {
      for (const signal of handled) process.off(signal, listener)
    }
    child.once('error', (error) => {
      settle()
      reject(error)
    })
    // At the event `exit`, the last output may still be under way.
    child.once('close', (code, signal) => {
      settle()
      resolve(signal === null ? (code ?? 1) : toExitCode(signal))
    })
    onStart?.(child)
  })
