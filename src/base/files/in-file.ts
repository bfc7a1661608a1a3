// This module reads the files that a user brings. Each kind of file has a limit, so a wrong file costs little time.

import { constants, statSync } from 'node:fs'
import { open } from 'node:fs/promises'
import { callError, isSystemError } from '../errors.ts'
import { pause } from '../pause.ts'

/** The limits are in MiB. The manual states them in `docs/reference/commands.md`. */
export const sizeLimits = {
  table: 20,
  unpackedWorkbook: 100,
  adjustments: 2,
  keyOrMessage: 1,
  courseText: 2,
  otherCourseFile: 100,
  archive: 16_384
} as const

type FileKind = keyof typeof sizeLimits

export const getMaxBytes = (kind: FileKind): number => sizeLimits[kind] * 1024 ** 2

/** Tells whether a file is over its limit, or is a pipe or a device, which has no size. A missing file is not. */
export const isOversized = (path: string, kind: FileKind): boolean => {
  try {
    const found = statSync(path)
    return found.isFile() ? found.size > getMaxBytes(kind) : !found.isDirectory()
  } catch {
    return false
  }
}

/** Tests a file that is read several times, or by another program. @throws call error `file-too-large` */
export const requireSize = (path: string, kind: FileKind): void => {
  if (isOversized(path, kind))
    throw callError('file-too-large', { path, mebibytes: sizeLimits[kind], needsSize: !statSync(path).isFile() })
}

const chunkBytes = 64 * 1024

/** A blocking call would wait for a silent pipe, and no signal could end that call. @returns undefined over `most` */
const readAtMost = async (path: string, most: number, signal: AbortSignal): Promise<Buffer | undefined> => {
  await using file = await open(path, constants.O_RDONLY | constants.O_NONBLOCK)
  if ((await file.stat()).size > most) return undefined
  const [buffer, chunks] = [Buffer.alloc(chunkBytes), [] as Buffer[]]
  for (let size = 0; size <= most;) {
    const read = await file.read(buffer).catch((error: unknown) => {
      if (!isSystemError(error) || error.code !== 'EAGAIN') throw error
    })
    if (read === undefined) await pause(20, signal)
    else if (read.bytesRead === 0) return Buffer.concat(chunks)
    else {
      chunks.push(Buffer.copyBytesFrom(buffer, 0, read.bytesRead))
      size += read.bytesRead
    }
  }
  return undefined
}

/** Reads a file or a pipe that a call names. @throws call errors `file-too-large` and `input-unreadable` */
export const readNamedFile = async (
  path: string,
  kind: FileKind,
  signal = new AbortController().signal
): Promise<Buffer> => {
  const content = await readAtMost(path, getMaxBytes(kind), signal).catch((error: unknown) => {
    throw isSystemError(error) ? callError('input-unreadable', { path, code: error.code }, error) : error
  })
  if (content === undefined) throw callError('file-too-large', { path, mebibytes: sizeLimits[kind], needsSize: false })
  return content
}
