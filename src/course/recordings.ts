// Recordings are JSON, compressed with Brotli, one file for each state: so git stores only what was recorded again.

import { hash } from 'node:crypto'
import { mkdir, rm } from 'node:fs/promises'
import { dirname, join, sep } from 'node:path'
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'
import writeFileAtomic from 'write-file-atomic'
import type * as z from 'zod'
import type { Release } from '../base/release.ts'
import type { Course } from './course.ts'
import { builtInFolder, isInherited, resolveCoursePath } from './load/built-in.ts'
import { listFolderNames, readCourseFileBytes } from './load/files.ts'
import { recordingsFolder } from './load/sources.ts'

const ending = '.json.br'

export const getLabRecordingsFolder = (course: Course, release: Release, lab: string): string =>
  join(
    course.labs.some(({ id, folder }) => id === lab && isInherited(course, folder)) ? builtInFolder : course.folder,
    recordingsFolder,
    `debian-${release}`,
    lab
  )

export const getDrillRecordingsFolder = (course: Course, drill: string): string =>
  join(
    isInherited(course, resolveCoursePath(course, 'drills', drill)) ? builtInFolder : course.folder,
    recordingsFolder,
    'drills',
    drill
  )

export const listRecordingNames = async (folder: string): Promise<readonly string[]> =>
  listFolderNames(folder).flatMap((name) => (name.endsWith(ending) ? name.slice(0, -ending.length) : []))

/** Tells whether a state, or the name of its recording, belongs to the solution or to a route. */
export const isOfRightSetup = (name: string): boolean => /^(?:solved|route\.)/.test(name)

/** Only authors need the recordings that these patterns match. Checks read the recordings of right setups. */
export const onlyForAuthors: readonly string[] = ['drills', '*/*/start*', '*/*/mistake.*', '*/*/lesson.*'].map(
  (pattern) => `${recordingsFolder}/${pattern}`
)

/** @param path is relative to the folder of a course */
export const isOnlyForAuthors = (path: string): boolean =>
  onlyForAuthors.some((pattern) =>
    new RegExp(`^${pattern.replaceAll('.', '\\.').replaceAll('*', '[^/]*')}(?:/|$)`).test(path.replaceAll(sep, '/'))
  )

/** A file begins with the checksum of its recording's text. That is no signature, because anybody can compute it. */
const formatHead = (text: string | Buffer): string => `{"checksum":"${hash('sha256', text)}","recording":`

const headLength = formatHead('').length

/** This limit is far more than three controllers print. */
const maxBytes = 64_000_000

/** @returns undefined if the file is not as `writeRecording` wrote it */
export const readRecording = async <T>(folder: string, name: string, schema: z.ZodType<T>): Promise<T | undefined> => {
  const packed = readCourseFileBytes(join(folder, name + ending))
  try {
    const bytes = brotliDecompressSync(packed, { maxOutputLength: maxBytes, chunkSize: 2 ** 18 })
    const text = bytes.subarray(headLength, -1)
    return bytes.toString('utf8', 0, headLength) === formatHead(text)
      ? schema.parse(JSON.parse(String(text)))
      : undefined
  } catch {
    return undefined
  }
}

export const writeRecording = async (folder: string, name: string, recording: object): Promise<void> => {
  const file = join(folder, name + ending)
  const content = JSON.stringify(recording)
  const text = `${formatHead(content)}${content}}`
  await mkdir(dirname(file), { recursive: true })
  await writeFileAtomic(file, brotliCompressSync(text, { params: { [constants.BROTLI_PARAM_QUALITY]: 10 } }))
}

export const removeRecording = (folder: string, name: string): Promise<void> =>
  rm(join(folder, name + ending), { force: true })
