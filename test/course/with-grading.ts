import { appendFileSync, cpSync, readdirSync, symlinkSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { folderWith } from '../dev/folder.ts'

const copyAll = (folder: string): void =>
  cpSync('labs', folder, { recursive: true, filter: (path) => !path.endsWith('recordings') })

/** For tests that change nothing but `course.yaml`: links are much faster than copies of a thousand files. */
export const linkLabs = (folder: string): void => {
  for (const name of readdirSync('labs').filter((name) => name !== 'recordings')) {
    if (name === 'course.yaml') cpSync(join('labs', name), join(folder, name))
    else symlinkSync(resolve('labs', name), join(folder, name))
  }
}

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
