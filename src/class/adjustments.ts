import { existsSync } from 'node:fs'
import { join } from 'node:path'
import type { QuorateError } from '../base/errors.ts'
import type { Course } from '../course/course.ts'
import { listGradedParts } from '../course/grading/parts.ts'
import { readAdjustments } from '../grading/gradebook/adjustments-file.ts'
import { createStudentFinder, type Enrolled } from '../grading/gradebook/roster.ts'
import type { Adjustment } from '../i18n/subjects/submission-finding.ts'
import type { Home } from '../progress/store/home.ts'
import type { OpenClass } from './store.ts'

/** Finds the file with the instructor's exceptions for the learners of a class, if it exists. */
export const findAdjustmentsFile = (home: Home): string | undefined =>
  [join(home.folder, 'class', 'adjustments.yaml')].find(existsSync)

export type AdjustmentsOf = (learner: Enrolled) => readonly Adjustment[]

export interface ClassAdjustments {
  readonly adjustmentsOf: AdjustmentsOf
  /** These entries are wrong, for example because the student is not in the class. The other entries hold. */
  readonly problems: readonly QuorateError[]
}

export const readClassAdjustments = async (
  { home, register }: Pick<OpenClass, 'home' | 'register'>,
  course: Course
): Promise<ClassAdjustments> => {
  const path = findAdjustmentsFile(home)
  if (path === undefined) return { adjustmentsOf: () => [], problems: [] }
  const find = createStudentFinder(register.learners)
  const findLeft = createStudentFinder(register.left ?? [])
  const { adjustments, problems } = await readAdjustments(path, {
    parts: listGradedParts(course),
    timeZone: course.file.grading?.timeZone,
    isKnown: (student) => (find(student) ?? findLeft(student)) !== undefined
  })
  const byStudent = Map.groupBy(adjustments, ({ student }) => find(student)?.student)
  return { adjustmentsOf: ({ student }) => byStudent.get(student) ?? [], problems }
}
