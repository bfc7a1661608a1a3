// This module collects the words of a course. Quorate stores only these words of a learner's commands and files.

import { join } from 'node:path'
import * as z from 'zod'
import { releases } from '../base/release.ts'
import { once, remember } from '../base/remember.ts'
import { buildDoubtFinder, type FindDoubt, indexKnownText } from '../base/secrets/harmless.ts'
import { listPasswordNames } from '../base/secrets/redact.ts'
import type { KnownWords } from '../base/secrets/stored.ts'
import { buildVocabulary } from '../base/secrets/vocabulary.ts'
import type { Course, CourseLab } from './course.ts'
import { builtInFolder } from './load/built-in.ts'
import { isCourseText, listFilesBelow, readCourseFileBytes } from './load/files.ts'
import { getLabRecordingsFolder, readRecording } from './recordings.ts'
import type { Values } from './variables.ts'

/** Translations are skipped because they repeat the commands, and mistakes because they have wrong passwords. */
const isSource = (path: string): boolean => isCourseText(path) && !/\.zh-CN\.|mistakes/.test(path)

/** An unreadable file is harmless: with fewer known words, Quorate only stores less. */
const readOrSkip = <T>(read: () => readonly T[]): readonly T[] => {
  try {
    return read()
  } catch {
    return []
  }
}

const readFolder = remember(
  (folder: string): string =>
    readOrSkip(() => listFilesBelow(folder))
      .filter((path) => isSource(path.slice(folder.length)))
      .flatMap((path) => readOrSkip(() => [readCourseFileBytes(path).toString()]))
      .join('\n'),
  String
)

/** The values belong to one learner, in one workspace. */
interface CourseWithValues {
  readonly course: Course
  readonly values: Values
}

const listFolders = (course: Course): readonly string[] =>
  [builtInFolder, join(course.folder, 'drills'), ...course.labs.map(({ folder }) => folder)].filter(
    (folder) => !folder.startsWith(join(builtInFolder, '/'))
  )

/** Returns the learner's values that are no passwords, by their names. */
const pickShownValues = ({ course, values }: CourseWithValues): ReadonlyMap<string, string> => {
  const passwords = listPasswordNames(course.file.variables, values)
  return new Map(
    Object.entries(values).flatMap(([name, value]) => (passwords.includes(name) ? [] : [[name, `${value}`]]))
  )
}

/** The files of the course are read only when the first word is looked up. */
export const findKnownWords = ({ course, values }: CourseWithValues): KnownWords => {
  const vocabulary = once(() => {
    const shown = pickShownValues({ course, values })
    const text = listFolders(course).map(readFolder).join('\n')
    const filled = text.replace(/\{\{(\w+)\}\}/g, (whole, name: string) => shown.get(name) ?? whole)
    return buildVocabulary([filled, ...Object.keys(values), ...shown.values()].join('\n'))
  })
  return { variables: course.file.variables, values, vocabulary }
}

const indexFolder = remember((folder: string) => indexKnownText(readFolder(folder)), String)

const listTexts = (value: unknown): readonly string[] => {
  if (typeof value === 'string') return [value]
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(listTexts) : []
}

/** Indexes all that the controllers have printed for the solution of a lab. A lab without a proof has no such text. */
const indexSolution = remember(async (folder: string) => {
  const recording = await readRecording(folder, 'solved', z.unknown()).catch(() => undefined)
  return indexKnownText(listTexts(recording).join('\n'))
}, String)

/** Reads the text that is known to be harmless: the course, and the files and the output of these labs' solutions. */
export const readDoubtFinder = async (work: CourseWithValues, labs: readonly CourseLab[]): Promise<FindDoubt> => {
  const { course, values } = work
  const recorded = labs.flatMap(({ id }) => releases.map((release) => getLabRecordingsFolder(course, release, id)))
  return buildDoubtFinder(
    [...listFolders(course).map(indexFolder), ...(await Array.fromAsync(recorded, indexSolution))],
    [...Object.keys(values), ...pickShownValues(work).values()]
  )
}
