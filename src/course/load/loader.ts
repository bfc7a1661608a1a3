import { createHash } from 'node:crypto'
import { join, resolve } from 'node:path'
import { callError } from '../../base/errors.ts'
import type { Course } from '../course.ts'
import { readCachedCourse, writeCachedCourse } from './cache.ts'
import { prepareProblemsForDisplay } from './problem.ts'
import {
  type CourseBytes,
  decodeSources,
  readCourseBytes,
  readSources,
  requireCourse,
  type SourceGroup
} from './sources.ts'
import type { SourceFile } from './yaml.ts'

export interface CourseCache {
  readonly folder: string
  /** The version of the program matters, because another version may read the same files differently. */
  readonly version: string
}

/**
 * Reads and validates a course. Because that takes some hundred milliseconds, a valid course is cached as JSON with the
 * digest of its files.
 *
 * @throws call error `course-absent` if the folder holds no course, or `course-broken` with every problem found
 */
export const loadCourse = async (folder: string, cache?: CourseCache): Promise<Course> => {
  const bytes = await readCourseBytes(folder)
  const digest = hashCourse(bytes, cache?.version)
  // The tests make hundreds of homes, and let them share one cache.
  const cacheFolder = cache && (process.env['QUORATE_COURSE_CACHE'] || cache.folder)
  const file = cacheFolder && join(cacheFolder, `course-${sha256(`${resolve(folder)} ${folder}`).slice(0, 16)}.jsonl`)
  const kept = file === undefined ? undefined : readCachedCourse(file, digest)
  if (kept !== undefined) return kept

  const sources = await decodeSources(bytes)
  requireCourse(sources)
  const { parseCourse } = await import('./parse.ts')
  const { course, problems } = parseCourse(sources)
  if (course === undefined) throw callError('course-broken', { problems: prepareProblemsForDisplay(problems) })
  if (file !== undefined) await writeCachedCourse(file, digest, course)
  return course
}

/**
 * Hashes a course's YAML files and the scripts that they name. The digest does not depend on the course's folder.
 * @throws call error `course-absent` if the folder holds no course
 */
export const computeCourseDigest = async (folder: string): Promise<string> => {
  const { course, base, labs, diagnoses, experiments } = await readSources(folder)
  if (course === undefined) throw callError('course-absent', { folder })
  const textsOf = ({ parts, scripts }: SourceGroup): readonly string[] => [
    ...Object.values(parts).map(withBom),
    ...[...scripts.values()].map(({ text }) => text)
  ]
  const ofLabs = labs.map((lab) => [lab.id, withBom(lab), ...textsOf(lab)])
  const others = [...(base ? [base] : []), ...diagnoses].map(withBom)
  const texts = [withBom(course), ...ofLabs, ...others, ...textsOf(experiments)]
  return sha256(JSON.stringify(texts))
}

/** The digests in released submissions include the byte order mark of a YAML file. */
const withBom = ({ text, hasBom }: SourceFile): string => (hasBom ? `\ufeff${text}` : text)

const sha256 = (text: string): string => createHash('sha256').update(text).digest('hex')

const hashCourse = ({ folder, files, labs }: CourseBytes, version: string | undefined): string => {
  // Dates without an offset depend on the time zone.
  const hash = createHash('sha256').update(
    JSON.stringify([version, resolve(folder), new Date().getTimezoneOffset(), process.env['TZ']])
  )
  hash.update(labs.map(({ hasSheet }) => hasSheet).join())
  for (const [path, content] of files)
    if (Buffer.isBuffer(content)) hash.update(`${path} ${content.length}`).update(content)
    else hash.update(JSON.stringify(content))
  return hash.digest('hex')
}
