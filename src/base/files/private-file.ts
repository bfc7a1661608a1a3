// Seeds, grades, answers and solutions are written here, so that no other user of the machine can read them.

import { mkdir } from 'node:fs/promises'
import { dirname } from 'node:path'
import { setTimeout as pause } from 'node:timers/promises'
import writeFileAtomic from 'write-file-atomic'
import { isSystemError } from '../errors.ts'

export const privateFileMode = 0o600

/** Creates a folder and its missing parents. A folder that exists keeps its mode, because it may be the user's own. */
export const makePrivateFolder = async (folder: string): Promise<void> => {
  await mkdir(folder, { recursive: true, mode: 0o700 })
}

/** Windows refuses to replace a file while another process reads the file. Such a read takes milliseconds. */
const isBeingRead = (error: unknown): boolean =>
  process.platform === 'win32' && isSystemError(error) && ['EPERM', 'EBUSY', 'EACCES'].includes(error.code)

/**
 * Writes a file whole or not at all, and creates its folder. A file that is replaced becomes private, too.
 * @param fsync false for a file that can be made again after a loss of power
 */
export const writePrivateFile = async (
  file: string,
  content: string | Buffer,
  { fsync = true } = {}
): Promise<void> => {
  await makePrivateFolder(dirname(file))
  for (let triesLeft = 40; ; triesLeft -= 1) {
    try {
      return await writeFileAtomic(file, content, { mode: privateFileMode, fsync })
    } catch (error) {
      if (triesLeft === 0 || !isBeingRead(error)) throw error
      await pause(50)
    }
  }
}
