import { appendFileSync, cpSync } from 'node:fs'
import { join } from 'node:path'
import { folderWith } from '../dev/folder.ts'

const copyAll = (folder: string): void =>
  cpSync('labs', folder, { recursive: true, filter: (path) => !path.endsWith('recordings') })

/** A copy of the built-in course with these rules of grading. */
export const courseWith = (grading: string, copy = copyAll): string => {
  const folder = folderWith({})
  copy(folder)
  appendFileSync(join(folder, 'course.yaml'), `grading: ${grading}\n`)
  return folder
}

/** The time so many minutes from now. */
export const inMinutes = (minutes: number): string => new Date(Date.now() + minutes * 60_000).toISOString()

/** The rules for one exam of an hour, which has been open for a while. @param more further keys of it */
export const openExam = (labs: string, more = ''): string =>
  `{ exams: [{ id: midterm, labs: [${labs}], opens: ${inMinutes(-300)}, closes: ${inMinutes(300)}, minutes: 60, ${more} }] }`
