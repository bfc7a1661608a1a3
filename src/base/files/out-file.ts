// This module writes the files and folders that a call names as its output.

import { createReadStream, createWriteStream, existsSync } from 'node:fs'
import { access, chmod, constants, lstat, mkdir, stat, writeFile } from 'node:fs/promises'
import { dirname, extname } from 'node:path'
import { pipeline } from 'node:stream/promises'
import writeFileAtomic from 'write-file-atomic'
import { callError, getMessage } from '../errors.ts'
import { makePrivateFolder, privateFileMode, writePrivateFile } from './private-file.ts'

/** An output file for `everybody` gets its mode from the user's umask, so that a web server can read the file. */
export type Readers = 'owner' | 'everybody'

/** A special file, such as a device, a pipe or a link, can be written to but not replaced. */
const isSpecialFile = async (path: string): Promise<boolean> => {
  try {
    return !(await lstat(path)).isFile()
  } catch {
    return false
  }
}

/** @throws call error `file-unwritable` */
const writingOut = async (path: string, write: () => Promise<unknown>): Promise<void> => {
  try {
    await write()
  } catch (error) {
    throw callError('file-unwritable', { path, detail: getMessage(error) }, error)
  }
}

/** The result of long work must not be lost to a mistyped folder. @throws call error `file-unwritable` */
export const requireWritable = (file: string): Promise<void> =>
  writingOut(file, async () => access((await isSpecialFile(file)) ? file : dirname(file), constants.W_OK))

/** Writes a file whole or not at all, into a folder that exists. @throws call error `file-unwritable` */
export const writeOut = (file: string, content: string | Buffer, readers: Readers = 'owner'): Promise<void> =>
  writingOut(file, async () => {
    const isSpecial = await isSpecialFile(file)
    if (readers === 'everybody') return isSpecial ? writeFile(file, content) : writeFileAtomic(file, content)
    // A folder that is missing is probably mistyped.
    await access(dirname(file))
    if (!isSpecial) return writePrivateFile(file, content)
    const linked = await stat(file).catch(() => undefined)
    if (linked?.isFile()) await chmod(file, privateFileMode)
    return writeFile(file, content, { mode: privateFileMode })
  })

/**
 * Copies a file that is about to be replaced to `NAME.earlier-1` (or the next free number), with its ending.
 * @returns the path of the copy, or undefined if there is nothing to keep
 * @throws call error `file-unwritable`
 */
export const keepEarlierFile = async (file: string): Promise<string | undefined> => {
  const found = await stat(file).catch(() => undefined)
  if (!found?.isFile() || found.size === 0 || file.startsWith('/dev/')) return undefined
  const ending = extname(file)
  const nameWith = (number: number): string =>
    `${file.slice(0, file.length - ending.length)}.earlier-${number}${ending}`
  let number = 1
  while (existsSync(nameWith(number))) number += 1
  const copy = nameWith(number)
  await writingOut(copy, () =>
    pipeline(createReadStream(file), createWriteStream(copy, { flags: 'wx', mode: privateFileMode, flush: true }))
  )
  return copy
}

/** Returns the file from which `keepEarlierFile` has made a copy. Any other path stays as it is. */
export const findOriginalOfCopy = (path: string): string => path.replace(/\.earlier-\d+(?=(?:\.[^./\\]*)?$)/, '')

/**
 * Writes one of many files that a command can make again, so the file need not survive a loss of power. For small files, the thread
 * pool would cost more time than the writing. @throws call error `file-unwritable`
 */
export const writeRenewableFile = (file: string, content: string, readers: Readers): Promise<void> =>
  writingOut(file, async () =>
    writeFileAtomic.sync(file, content, { fsync: false, ...(readers === 'owner' && { mode: privateFileMode }) })
  )

/** Creates a folder and its missing parents. @throws call error `file-unwritable` */
export const makeOutFolder = (folder: string, readers: Readers = 'owner'): Promise<void> =>
  writingOut(folder, () => (readers === 'owner' ? makePrivateFolder(folder) : mkdir(folder, { recursive: true })))
