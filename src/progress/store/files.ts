import { randomBytes } from 'node:crypto'
import { link, readFile, rm, stat } from 'node:fs/promises'
import type * as z from 'zod'
import { environmentError, isSystemError } from '../../base/errors.ts'
import { writePrivateFile } from '../../base/files/private-file.ts'

/** Tells whether a file operation failed because the file does not exist. */
export const isMissing = (error: unknown): boolean =>
  isSystemError(error) && (error.code === 'ENOENT' || error.code === 'ENOTDIR')

/**
 * Runs a function that writes a file of the home.
 * @throws environment error `state-unwritable` with the path, which Node leaves out if the disk is full
 */
export const guardStateWrite = async <T>(path: string, write: () => Promise<T>): Promise<T> => {
  try {
    return await write()
  } catch (error) {
    if (!isSystemError(error)) throw error
    throw environmentError('state-unwritable', { path, detail: error.message }, error)
  }
}

/** Reads and validates one of Quorate's JSON files. The result is undefined if the file does not exist. */
export const readJson = async <T>(path: string, schema: z.ZodType<T>): Promise<T | undefined> => {
  let text: string
  try {
    text = await readFile(path, 'utf8')
  } catch (error) {
    if (isMissing(error)) return undefined
    throw environmentError('file-unreadable', { path, detail: String(error) }, error)
  }
  try {
    // Compiling a schema takes longer than parsing one file with it.
    return schema.parse(JSON.parse(text), { jitless: true })
  } catch (error) {
    throw environmentError('file-damaged', { path }, error)
  }
}

/** Replaces a file atomically and syncs it to disk. */
export const writeJson = (path: string, value: unknown): Promise<void> =>
  guardStateWrite(path, () => writePrivateFile(path, `${JSON.stringify(value, undefined, 2)}\n`))

/** Creates a file atomically and syncs it to disk. @returns false if another process has created the file first */
export const createJson = async (path: string, value: unknown): Promise<boolean> => {
  const aside = `${path}.${randomBytes(6).toString('hex')}`
  await writeJson(aside, value)
  try {
    await link(aside, path)
    return true
  } catch (error) {
    if (isSystemError(error) && error.code === 'EEXIST') return false
    throw error
  } finally {
    await rm(aside, { force: true })
  }
}

export const getSparePath = (path: string): string => `${path}.spare`

/** Removes a file and its spare copy. Neither file has to exist. */
export const removeFile = (path: string): Promise<void> =>
  guardStateWrite(path, async () => {
    await rm(getSparePath(path), { force: true })
    await rm(path, { force: true })
  })

/** Tells whether two paths lead to one file or folder, for example through a link. */
export const isSameFile = async (first: string, second: string): Promise<boolean> => {
  const [one, other] = await Promise.all(
    [first, second].map((path) => stat(path, { bigint: true }).catch(() => undefined))
  )
  return one !== undefined && one.dev === other?.dev && one.ino === other.ino
}
