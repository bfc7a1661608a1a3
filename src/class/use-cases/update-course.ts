// This module gives a class another course, or the present state of its course.

import { callError } from '../../base/errors.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { requireTimeZone } from '../../course/grading/due.ts'
import { findExam, listExams } from '../../course/grading/exam.ts'
import { builtInFolder } from '../../course/load/built-in.ts'
import { loadCourse } from '../../course/load/loader.ts'
import type { ClassCall } from '../call.ts'
import { type CourseChange, compareCourses, findKeptCourse, keepCourse } from '../course.ts'
import { listUngradedExams } from '../remove.ts'
import { computeSeatMemory } from '../seats/size.ts'
import type { ClassRegister, OpenClass } from '../store.ts'

type CourseCall = Pick<ClassCall, 'courseFolder' | 'isCourseNamed'>

export interface CourseUpdate extends CourseChange {
  readonly folder: string
  /** This key is set if new labs need more GiB of memory than a seat has reserved. */
  readonly memory: { readonly needed: number; readonly reserved: number } | undefined
}

/** A later `course use` is for the instructor's own work, and must not change the course of a class. */
export const findClassCourse = (
  { courseFolder, isCourseNamed }: CourseCall,
  register: ClassRegister | undefined
): string =>
  isCourseNamed ? courseFolder : (register?.course ?? (register?.learners.length ? builtInFolder : courseFolder))

/**
 * Gives the class the named course, or else the present state of its course.
 * @param confirm is called only for a change that learners would notice
 * @returns false if the instructor declines
 */
export const updateCourse = async (
  call: CourseCall,
  open: OpenClass,
  confirm: (update: CourseUpdate) => Promise<boolean>
): Promise<boolean> => {
  const source = findClassCourse(call, open.register)
  const [kept, course] = [findKeptCourse(open.home), await loadCourse(source)]
  const { exam } = open.register
  if (exam !== undefined && findExam(course, exam) === undefined) throw callError('exam-other-held', { exam })
  // A saved exam is found by its id, so a course that renames or drops the exam could not grade it.
  for (const learner of open.register.learners) {
    const lost = (await listUngradedExams(open, learner)).find((id) => findExam(course, id) === undefined)
    if (lost !== undefined) throw callError('class-exam-dropped', { exam: lost, name: learner.student })
  }
  // A mistake in the drills of an exam must show now, not when learners begin the exam.
  if (listExams(course).some(({ drills }) => drills?.length)) await loadDrills(course)
  requireTimeZone(course)
  // A newer Quorate may refuse the class's copy, and this command is the way to replace that copy.
  const before = kept === undefined ? undefined : await loadCourse(kept).catch(() => undefined)
  const change = before !== undefined && open.register.learners.length > 0 && compareCourses(before, course)
  if (change) {
    const memory = { needed: computeSeatMemory(course), reserved: open.register.memory }
    const lacksMemory = change.added.length > 0 && memory.needed > memory.reserved
    if (!(await confirm({ ...change, folder: source, memory: lacksMemory ? memory : undefined }))) return false
  }
  await keepCourse(open.home, course)
  const own = source === builtInFolder ? undefined : source
  if (own !== open.register.course) await open.change({ course: own })
  return true
}
