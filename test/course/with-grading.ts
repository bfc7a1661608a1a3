import { appendFileSync, cpSync, readdirSync, symlinkSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { Course } from '../../src/course/course.ts'
import { narrowCourseToExam, planParts } from '../../src/course/grading/exam.ts'
import type { Exam } from '../../src/course/schema/course.ts'
import { folderWith } from '../support/folder.ts'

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

/** A loaded course with other keys in its `course.yaml`, and with the parts that follow from these keys. */
export const withKeys = (course: Course, keys: Partial<Course['file']>): Course => {
  const file = { ...course.file, ...keys }
  const drills = (file.drills ?? []).map((id) => ({
    title: { en: id, 'zh-CN': id },
    needs: [],
    ...course.parts.find(({ kind, source }) => kind === 'drill' && source === id),
    id
  }))
  return { ...course, file, parts: planParts({ file, labs: course.labs }, drills) }
}

/** An exam of an hour that is always open. */
export const examOf = (keys: Partial<Exam>): Exam => ({
  id: 'midterm',
  labs: [],
  opens: '2020-01-01T00:00Z',
  closes: '2090-01-01T00:00Z',
  minutes: 60,
  taught: true,
  ...keys
})

export const withExam = (course: Course, keys: Partial<Exam>): Course =>
  withKeys(course, { grading: { hintCost: 0, exams: [examOf(keys)] } })

/** The course as the workspace of such an exam has it. */
export const inExam = (course: Course, keys: Partial<Exam>): Course =>
  narrowCourseToExam(withExam(course, keys), examOf(keys))
