// The cache of a course has one JSON value in each line. Most commands need neither the experiments nor the diagnoses,
// which are more than half of the text. So these have lines of their own, which are parsed at their first use.

import { readFileSync } from 'node:fs'
import { writePrivateFile } from '../../base/files/private-file.ts'
import { type Course, isExperiment } from '../course.ts'

interface FirstLine {
  readonly digest: string
  /** The other lines have this many bytes, so a file that was cut off is noticed at once. */
  readonly restBytes: number
  readonly course: Course
}

/** Lists the properties that have a line of their own, in the order of these lines. */
const listDeferred = (course: Course): readonly (readonly [owner: object, key: string])[] => [
  [course, 'diagnoses'],
  ...course.labs.flatMap(({ checks }) => checks.filter(isExperiment).map((check) => [check, 'experiment'] as const))
]

/** @returns undefined if the cache is missing, is damaged, or was made from other files */
export const readCachedCourse = (file: string, digest: string): Course | undefined => {
  try {
    let rest = readFileSync(file)
    const takeLine = (): Buffer => {
      const line = rest.subarray(0, rest.indexOf('\n'))
      rest = rest.subarray(line.length + 1)
      return line
    }
    const first: FirstLine = JSON.parse(takeLine().toString())
    if (first.digest !== digest || first.restBytes !== rest.length) return undefined
    for (const [owner, key] of listDeferred(first.course)) {
      const line = takeLine()
      let value: unknown
      Object.defineProperty(owner, key, { enumerable: true, get: () => (value ??= JSON.parse(line.toString())) })
    }
    return first.course
  } catch {
    return undefined
  }
}

/** The course works without the cache, for example on a full disk. */
export const writeCachedCourse = (file: string, digest: string, course: Course): Promise<void> => {
  const deferred = new Map(listDeferred(course))
  const rest = [...deferred].map(([owner, key]) => `${JSON.stringify(Reflect.get(owner, key))}\n`).join('')
  const first: FirstLine = { digest, restBytes: Buffer.byteLength(rest), course }
  const firstLine = JSON.stringify(first, function (this: object, key, value: unknown) {
    return deferred.get(this) === key ? null : value
  })
  return writePrivateFile(file, `${firstLine}\n${rest}`, { fsync: false }).catch(() => undefined)
}
