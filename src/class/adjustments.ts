import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { Course } from '../course/course.ts'
import { callError } from '../errors.ts'
import { readAdjustments } from '../grade/adjustments.ts'
import type { Adjustment } from '../grade/finding.ts'
import { gradedParts } from '../grade/parts.ts'
import type { Enrolled } from '../grade/roster.ts'
import { findStudentIn } from '../grade/roster.ts'
import type { Language } from '../i18n/messages.ts'
import type { Home } from '../lab/store/home.ts'
import type { OpenClass } from './store.ts'

/** The instructor's exceptions for the learners of a class, if that file exists. */
export const adjustmentsFile = (home: Home): string | undefined =>
  [join(home.folder, 'class', 'adjustments.yaml')].find(existsSync)

export type AdjustmentsOf = (learner: Enrolled) => readonly Adjustment[]

/** @throws call errors for a mistake in the file, such as a student who is not in the class */
export const readClassAdjustments = async (
  { home, record }: Pick<OpenClass, 'home' | 'record'>,
  course: Course,
  language: Language
): Promise<AdjustmentsOf> => {
  const path = adjustmentsFile(home)
  if (path === undefined) return () => []
  const all = await readAdjustments(path, gradedParts(course, language), course.file.grading?.timeZone)
  const find = findStudentIn(record.learners)
  const unknown = all.find(({ student }) => find(student) === undefined)
  if (unknown !== undefined)
    throw callError('class-adjustment-student', { path, student: unknown.student.slice(0, 100) })
  return (learner) => all.filter(({ student }) => find(student)?.student === learner.student)
}
