// The setup makes a folder aside, and moves the folder into place when it is complete. So an interruption leaves
// nothing half-made, and two setups at once do not disturb each other. The later setup wins.

import { mkdirSync, readdirSync, renameSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { isHeldOpen } from './setup-errors.js'

const unfinished = /^unfinished-(\d+)$/

/** @param {number} pid */
const isRunning = (pid) => {
  try {
    process.kill(pid, 0)
    return true
  } catch (error) {
    return error instanceof Error && 'code' in error && error.code === 'EPERM'
  }
}

/** @param {string} folder */
const removeUnfinished = (folder) => {
  try {
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 })
  } catch {
    // A virus scanner or a process of a killed setup still works there. A later setup will remove the folder.
  }
}

/**
 * Removes the unfinished folders of setups that were killed.
 * @param {string} cache
 */
const removeLeftovers = (cache) => {
  for (const name of readdirSync(cache)) {
    const pid = unfinished.exec(name)?.[1]
    if (pid !== undefined && !isRunning(Number(pid))) removeUnfinished(join(cache, name))
  }
}

/**
 * Renames a folder, and waits up to a minute for a virus scanner that reads the new files.
 * @param {string} from
 * @param {string} to
 */
const move = async (from, to) => {
  for (let triesLeft = 240; ; triesLeft -= 1) {
    try {
      return renameSync(from, to)
    } catch (error) {
      if (triesLeft === 0 || !isHeldOpen(error)) throw error
      await new Promise((resolve) => setTimeout(resolve, 250))
    }
  }
}

/**
 * @param {string} from
 * @param {string} to a folder that may exist
 * @param {string} old where the existing one goes
 */
const putInPlace = async (from, to, old) => {
  mkdirSync(dirname(to), { recursive: true })
  try {
    await move(to, old)
  } catch (error) {
    const code = error instanceof Error && 'code' in error ? error.code : undefined
    // A folder from the image of a container can be removed but not moved.
    if (code === 'EXDEV') rmSync(to, { recursive: true, force: true })
    else if (code !== 'ENOENT') throw error
  }
  await move(from, to)
}

/**
 * @param {string} root
 * @param {string} place the folder to replace, relative to the root
 * @param {(aside: string) => Promise<string>} make makes the new one inside an empty folder, and returns its path; both
 *   relative to the root
 */
export const replaceFolder = async (root, place, make) => {
  const aside = `.cache/unfinished-${process.pid}`
  mkdirSync(join(root, aside), { recursive: true })
  removeLeftovers(join(root, '.cache'))
  try {
    const made = await make(aside)
    await putInPlace(join(root, made), join(root, place), join(root, aside, 'replaced'))
  } finally {
    removeUnfinished(join(root, aside))
  }
}
