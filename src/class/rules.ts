// The rules of a class are the course of its desks, and the instructor's exceptions.

import { callError } from '../base/errors.ts'
import { version } from '../base/version.ts'
import type { Course } from '../course/course.ts'
import { findExam, listExams } from '../course/grading/exam.ts'
import { loadCourse } from '../course/load/loader.ts'
import type { Exam } from '../course/schema/course.ts'
import { type ClassAdjustments, readClassAdjustments } from './adjustments.ts'
import { findDesksCourse } from './course.ts'
import type { CallWork } from './open.ts'

export interface ClassRules extends ClassAdjustments {
  readonly course: Course
}

export const loadRules = async (work: CallWork): Promise<ClassRules> => {
  const course = await loadCourse(findDesksCourse(work), { folder: work.home.cache, version })
  return { course, ...(await readClassAdjustments(work.open, course)) }
}

/** Loads the rules for a call that goes on without the wrong entries, and reports these entries. */
export const loadRulesAndWarn = async (work: CallWork): Promise<ClassRules> => {
  const rules = await loadRules(work)
  for (const error of rules.problems) work.report({ kind: 'wrong-adjustment', error })
  return rules
}

/** @throws call error `exam-unknown` */
export const requireExam = (course: Course, id: string): Exam => {
  const exam = findExam(course, id)
  if (exam !== undefined) return exam
  throw callError('exam-unknown', {
    id: id.slice(0, 80),
    known: listExams(course)
      .map((other) => other.id)
      .join(', ')
  })
}
