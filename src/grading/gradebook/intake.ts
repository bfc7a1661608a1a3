import { closeSync, constants, fstatSync, openSync, readSync } from 'node:fs'
import { lstat, readdir } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { callError, getMessage } from '../../base/errors.ts'
import { isLeftBehind } from '../../base/files/left-behind.ts'
import { findOriginalOfCopy } from '../../base/files/out-file.ts'
import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import { isOfPlatform } from '../platforms/uploads.ts'
import { type GradingContext, type Regraded, regradeSubmission } from '../scoring/regrade.ts'
import { maxBytes, unpackSubmission } from '../submission/seal.ts'
import type { Submission } from '../submission/submission.ts'

/** A result is a submitted file with its grade, or with the reason why it has no grade. */
export type SubmissionResult = {
  readonly file: string
  /** This id names the file in the instructor's decisions. A file that cannot be read has no id. */
  readonly fileId?: string
} & (
  | {
      readonly kind: 'graded'
      readonly regraded: Regraded
      /** The grade with all texts is packed, as a whole class would not fit into memory. See `report/packed.ts`. */
      readonly document?: Uint8Array
    }
  | { readonly kind: 'refused'; readonly finding: SubmissionFinding }
)

/** The content is the bytes of a file, or the reason why the file is not read. */
export type FileContent = Uint8Array | SubmissionFinding

/** This many levels of folders are searched. Learning platforms pack one folder for each student. */
const deepest = 4

/**
 * Lists the named files, and the files in named folders. The files of systems, editors and platforms are left out,
 * and so are `others`, such as the roster. Links in a folder are listed, but reading them is refused.
 * @throws call error `submission-unreadable` if a named path does not exist
 */
export const listInputFiles = async (
  paths: readonly string[],
  others: readonly string[]
): Promise<readonly string[]> => {
  const excluded = new Set(others.map((path) => resolve(findOriginalOfCopy(path))))
  const found: string[] = []
  const walk = async (folder: string, depth: number): Promise<void> => {
    const entries = await readdir(folder, { withFileTypes: true })
    for (const entry of entries.toSorted((one, other) => (one.name < other.name ? -1 : 1))) {
      const path = join(folder, entry.name)
      if (isLeftBehind(entry.name) || excluded.has(resolve(findOriginalOfCopy(path)))) continue
      if (entry.isDirectory() && depth < deepest) await walk(path, depth + 1)
      else if (!isOfPlatform(path)) found.push(path)
    }
  }
  for (const path of paths) {
    try {
      if ((await lstat(path)).isDirectory()) await walk(path, 0)
      else found.push(path)
    } catch (error) {
      throw callError('submission-unreadable', { path, detail: getMessage(error) }, error)
    }
  }
  return [...new Set(found)]
}

/** Reads a regular file of limited size, not a link, pipe or device. Synchronous calls are faster here. */
export const readBounded = (path: string): FileContent => {
  let file: number
  try {
    // Without O_NONBLOCK, opening a pipe without a writer would never return.
    file = openSync(path, constants.O_RDONLY | constants.O_NOFOLLOW | constants.O_NONBLOCK)
  } catch (error) {
    const isLink = error instanceof Error && 'code' in error && error.code === 'ELOOP'
    return { code: 'refused', why: isLink ? 'not-a-file' : 'unreadable' }
  }
  using cleanup = new DisposableStack()
  cleanup.defer(() => closeSync(file))
  try {
    const stat = fstatSync(file)
    if (!stat.isFile()) return { code: 'refused', why: 'not-a-file' }
    if (stat.size > maxBytes) return { code: 'refused', why: 'too-big' }
    const buffer = Buffer.alloc(stat.size)
    return buffer.subarray(0, readSync(file, buffer, 0, stat.size, 0))
  } catch {
    return { code: 'refused', why: 'unreadable' }
  }
}

/** Reads the content of a file that has been graded. */
export const readSubmission = (file: string, content = readBounded(file)): Submission | undefined => {
  const opened = content instanceof Uint8Array && unpackSubmission(content)
  return typeof opened === 'object' ? opened.submission : undefined
}

/** Reads and grades one file. The function never throws, so that one bad file does not stop the other files. */
export const gradeSubmission = async (
  file: string,
  grading: GradingContext,
  content = readBounded(file)
): Promise<SubmissionResult> => {
  if (!(content instanceof Uint8Array)) return { file, kind: 'refused', finding: content }
  const opened = unpackSubmission(content)
  if (typeof opened === 'string') return { file, kind: 'refused', finding: { code: 'refused', why: opened } }
  try {
    return { file, kind: 'graded', regraded: await regradeSubmission(opened, grading) }
  } catch {
    // Deliberately broken evidence can make a parser fail.
    return { file, kind: 'refused', finding: { code: 'refused', why: 'not-understood' } }
  }
}
