import { access, constants, lstat, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import writeFileAtomic from 'write-file-atomic'
import { callError, messageOf } from './errors.ts'

/** Whether a path is a device, a pipe or the like, which can be written to but not replaced. */
const isSpecialFile = async (path: string): Promise<boolean> => {
  try {
    return !(await lstat(path)).isFile()
  } catch {
    return false
  }
}

/** Writes an output file that was named in the call, whole or not at all. @throws call error `file-unwritable` */
export const writeOut = async (file: string, content: string | Buffer, mode?: number): Promise<void> => {
  try {
    await ((await isSpecialFile(file)) ? writeFile(file, content) : writeFileAtomic(file, content, { mode }))
  } catch (error) {
    throw callError('file-unwritable', { path: file, detail: messageOf(error) }, error)
  }
}

/** For work that takes minutes: its result must not be lost to a mistyped folder. @throws call error `file-unwritable` */
export const requireWritable = async (file: string): Promise<void> => {
  try {
    await access((await isSpecialFile(file)) ? file : dirname(file), constants.W_OK)
  } catch (error) {
    throw callError('file-unwritable', { path: file, detail: messageOf(error) }, error)
  }
}
