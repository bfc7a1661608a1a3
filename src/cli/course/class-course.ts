import { callError } from '../../base/errors.ts'
import { compareCourses, findKeptCourse, keepCourse } from '../../class/course.ts'
import { listUngradedExams } from '../../class/remove.ts'
import { computeSeatMemory } from '../../class/seats/size.ts'
import type { ClassRegister, OpenClass } from '../../class/store.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { requireTimeZone } from '../../course/grading/due.ts'
import { findExam, listExams } from '../../course/grading/exam.ts'
import { builtInFolder } from '../../course/load/built-in.ts'
import { copyCourse } from '../../course/load/copy.ts'
import { loadCourse } from '../../course/load/loader.ts'
import type { CliContext } from '../context.ts'
import { confirm } from '../output/confirm.ts'

/** Uses the course that the desks have. */
export const withDesksCourse = (context: CliContext): CliContext => {
  const courseFolder = findKeptCourse(context.home) ?? context.courseFolder
  return { ...context, courseFolder, lab: { ...context.lab, courseFolder } }
}

/** Uses the course of this home's class, if there is one, unless `--course` names another. */
export const withClassCourse = (context: CliContext): CliContext =>
  context.isCourseNamed ? context : withDesksCourse(context)

/** Uses a copy of the class's course for `class grade`, because `class add` may replace the course meanwhile. */
export const withGradingCourse = async (context: CliContext): Promise<CliContext> => {
  const kept = findKeptCourse(context.home)
  if (context.isCourseNamed || kept === undefined) return context
  const courseFolder = `${kept}-for-grading`
  await copyCourse(kept, courseFolder)
  return { ...context, courseFolder, lab: { ...context.lab, courseFolder } }
}

/** A later `course use` is for the instructor's own work, and must not change the course of a class. */
export const findClassCourse = (context: CliContext, register: ClassRegister | undefined): string =>
  context.isCourseNamed
    ? context.courseFolder
    : (register?.course ?? (register?.learners.length ? builtInFolder : context.courseFolder))

/**
 * Gives the class the course of `--course`, or else the present state of its course, and says what changes.
 * @returns false if the instructor declines
 */
export const updateCourse = async (context: CliContext, open: OpenClass): Promise<boolean> => {
  const texts = context.messages.class.course
  const source = findClassCourse(context, open.register)
  const [kept, course] = [findKeptCourse(context.home), await loadCourse(source)]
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
    context.remark(texts.changes({ folder: source, ...change }))
    const memory = { needed: computeSeatMemory(course), reserved: open.register.memory }
    if (change.added.length > 0 && memory.needed > memory.reserved)
      context.remark(context.paint('warning', texts.moreMemory(memory)))
    // Scripts that update a class rely on going on without --yes.
    if (context.interactive && !(await confirm(context, texts.question))) return false
  }
  await keepCourse(context.home, course)
  const own = source === builtInFolder ? undefined : source
  if (own !== open.register.course) await open.change({ course: own })
  return true
}
