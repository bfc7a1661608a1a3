import { findDesksCourse } from '../../class/course.ts'
import type { CliContext } from '../context.ts'

/** Uses the course of this home's class, if there is one, unless `--course` names another. */
export const withClassCourse = (context: CliContext): CliContext => {
  if (context.isCourseNamed) return context
  const courseFolder = findDesksCourse(context)
  return { ...context, courseFolder, lab: { ...context.lab, courseFolder } }
}
