// This module reads the ZIP archive of a learning platform, one entry at a time. Nothing is unpacked to disk.

import { isUtf8 } from 'node:buffer'
import { type Entry, getFileNameLowLevel, openPromise, type ZipFile } from 'yauzl'
import { callError, getMessage, QuorateError } from '../../base/errors.ts'
import { requireSize } from '../../base/files/in-file.ts'
import { isLeftBehind } from '../../base/files/left-behind.ts'
import { isOfPlatform } from '../platforms/uploads.ts'
import { maxBytes } from '../submission/seal.ts'
import type { FileContent } from './intake.ts'

/** 2,000 submissions of 4 MiB stay below both limits, also with a folder for each. */
const limits = { entries: 10_000, gibibytes: 8 }

const maxNameLength = 1000

export interface Archive extends Disposable {
  /** Each file has a reader. The key is the archive's path, followed by the name of the entry. */
  readonly files: ReadonlyMap<string, () => Promise<FileContent>>
}

/** Many programs write UTF-8 without setting the flag for it. */
const nameOf = ({ fileNameRaw, generalPurposeBitFlag, extraFields }: Entry): string =>
  getFileNameLowLevel(isUtf8(fileNameRaw) ? 0x800 : generalPurposeBitFlag, fileNameRaw, extraFields, false).slice(
    0,
    maxNameLength
  )

const isSkipped = (name: string): boolean =>
  name.endsWith('/') || name.split('/').some(isLeftBehind) || isOfPlatform(name)

const readEntry = async (zip: ZipFile, entry: Entry): Promise<FileContent> => {
  if (entry.uncompressedSize > maxBytes) return { code: 'refused', why: 'too-big' }
  try {
    // The stream fails as soon as it has more bytes than the entry states.
    return Buffer.concat(await (await zip.openReadStreamPromise(entry)).toArray())
  } catch {
    return { code: 'refused', why: 'unreadable' }
  }
}

const listFiles = async (path: string, zip: ZipFile): Promise<Archive['files']> => {
  const files = new Map<string, () => Promise<FileContent>>()
  let bytes = 0
  for await (const entry of zip.eachEntry()) {
    bytes += Math.min(entry.uncompressedSize, maxBytes)
    if (zip.entryCount > limits.entries || bytes > limits.gibibytes * 1024 ** 3)
      throw callError('archive-too-big', { path, ...limits })
    const name = nameOf(entry)
    const file = `${path}/${name}`
    if (!isSkipped(name)) files.set(files.has(file) ? `${file} (${files.size})` : file, () => readEntry(zip, entry))
  }
  return files
}

/** @throws call errors `archive-unreadable`, `archive-too-big` and `file-too-large` */
export const openArchive = async (path: string): Promise<Archive> => {
  let zip: ZipFile | undefined
  const close = (): void => zip?.close()
  requireSize(path, 'archive')
  try {
    // With decoded names, one odd name would make the library refuse the whole archive.
    zip = await openPromise(path, { autoClose: false, decodeStrings: false })
    return { files: await listFiles(path, zip), [Symbol.dispose]: close }
  } catch (error) {
    close()
    throw error instanceof QuorateError
      ? error
      : callError('archive-unreadable', { path, detail: getMessage(error) }, error)
  }
}
