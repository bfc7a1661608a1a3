// This module lists and reads the files of a course. For many small files, synchronous calls are the faster calls.

import { existsSync, readdirSync, readFileSync, realpathSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { getMessage, isSystemError } from '../../base/errors.ts'
import { isOversized, requireSize, sizeLimits } from '../../base/files/in-file.ts'
import { isLeftBehind } from '../../base/files/left-behind.ts'
import type { Problem } from '../../i18n/subjects/course-problem.ts'

/** Lists the sorted names in a folder, without what systems and editors leave behind. A missing folder is empty. */
export const listFolderNames = (folder: string): readonly string[] => {
  try {
    return readdirSync(folder)
      .filter((name) => !isLeftBehind(name))
      .sort()
  } catch (error) {
    if (isSystemError(error) && ['ENOENT', 'ENOTDIR'].includes(error.code)) return []
    throw error
  }
}

/** Lists the paths of all files at or below a path. Links are followed, unless they lead back to an outer folder. */
export const listFilesBelow = (path: string, outerFolders: readonly string[] = []): readonly string[] => {
  if (!existsSync(path)) return []
  if (!statSync(path).isDirectory()) return [path]
  const real = realpathSync.native(path)
  if (outerFolders.includes(real)) return []
  return listFolderNames(path).flatMap((name) => listFilesBelow(join(path, name), [...outerFolders, real]))
}

export const isCourseText = (path: string): boolean => /\.(?:yaml|md|sh)$/.test(path)

const kindOf = (path: string) => (isCourseText(path) ? 'courseText' : 'otherCourseFile')

/** @throws call error `file-too-large`, and the errors of the system */
export const readCourseFileBytes = (path: string): Buffer => {
  requireSize(path, kindOf(path))
  return readFileSync(path)
}

export const findSizeProblem = (file: string): Problem | undefined =>
  isOversized(file, kindOf(file))
    ? { code: 'too-large', mebibytes: sizeLimits[kindOf(file)], place: { file } }
    : undefined

/** Describes why reading a file has failed. */
export const describeUnreadable = (file: string, error: unknown): Problem =>
  findSizeProblem(file) ?? {
    code: 'unreadable',
    reason: isSystemError(error) ? error.code : getMessage(error),
    place: { file }
  }
