// This module explains the errors of the setup.

import { accessSync, constants } from 'node:fs'

/** This error ends the setup. The message for the user is empty if everything is said, or after an interruption. */
export class SetupFailed extends Error {
  /**
   * @param {number} exitCode
   * @param {string} [message]
   */
  constructor(exitCode, message = '') {
    super(message)
    this.exitCode = exitCode
  }
}

const diskIsFull = /\b(?:ENOSPC|EDQUOT)\b|no space left on device|disk quota exceeded/i

/** @param {string} text the output of a program, or an error */
export const isFullDisk = (text) => diskIsFull.test(text)

/** @param {string} folder */
export const isWritable = (folder) => {
  try {
    accessSync(folder, constants.W_OK)
    return true
  } catch {
    return false
  }
}

/**
 * Windows refuses to move a folder while a program has a file in that folder open, as a virus scanner has.
 * @param {unknown} error
 */
export const isHeldOpen = (error) =>
  process.platform === 'win32' &&
  error instanceof Error &&
  'syscall' in error &&
  error.syscall === 'rename' &&
  'code' in error &&
  /^(?:EACCES|EPERM|EBUSY)$/.test(String(error.code))

/**
 * Explains an error of the system; any other error stays as it is.
 * @param {unknown} error
 * @param {string} folder the folder that setup writes to
 * @param {import('./messages.js').Messages} messages
 */
export const toSetupError = (error, folder, messages) => {
  if (error instanceof SetupFailed || !(error instanceof Error && 'syscall' in error)) return error
  if (isFullDisk(error.message)) return new SetupFailed(3, messages.diskFull({ folder }))
  if (isHeldOpen(error)) return new SetupFailed(3, messages.heldOpen({ folder }))
  // On a read-only file system Node reports a folder only as missing.
  const isForbidden = 'code' in error && /^(?:EACCES|EPERM|EROFS)$/.test(String(error.code))
  if (isForbidden || !isWritable(folder)) return new SetupFailed(3, messages.notWritable({ folder }))
  return new SetupFailed(3, messages.refused({ folder, detail: error.message }))
}

/**
 * Runs a part of the setup, and prints what failed.
 * @param {string} folder the folder that it writes to
 * @param {import('./messages.js').Messages} messages
 * @param {() => Promise<number>} work
 * @returns {Promise<number>} the exit code
 */
export const withExplanations = async (folder, messages, work) => {
  try {
    return await work()
  } catch (error) {
    const trouble = toSetupError(error, folder, messages)
    if (!(trouble instanceof SetupFailed)) throw trouble
    if (trouble.message !== '') process.stderr.write(`${trouble.message}\n`)
    return trouble.exitCode
  }
}
