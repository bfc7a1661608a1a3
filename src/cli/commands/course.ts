import { existsSync, statSync } from 'node:fs'
import { getRegisterFile } from '../../class/store.ts'
import { isInDesk } from '../../common/desk.ts'
import { callError } from '../../common/errors.ts'
import { version } from '../../common/version.ts'
import type { Course } from '../../course/course.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { describeSource, findOwnCourseFolder, resolveCourseFolder } from '../../course/load/origin.ts'
import { listTitledParts } from '../../score/parts.ts'
import { stripControl } from '../../text/control.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { chooseCourse } from '../course/chosen-course.ts'

const print = (context: CliContext, course: Course): void => {
  const { id, title, labs, drills = [] } = course.file
  const points = listTitledParts(course, context).reduce((sum, part) => sum + part.points, 0)
  const about = { id, title: stripControl(title[context.locale]), labs, drills, points }
  if (context.json) context.printJson({ ...about, folder: findOwnCourseFolder(course.folder) })
  else
    context.print(context.messages.course.inUse({ ...about, source: describeSource(course.folder, context.messages) }))
}

/** Runs `quorate course`, which names the course in use. */
export const show: CommandHandler<[]> = async (context) => {
  print(context, await loadCourse(context.courseFolder, { folder: context.home.cache, version }))
  return 0
}

/** Runs `quorate course use PATH`, which makes a course the default of all commands. Progress and controllers stay. */
export const use: CommandHandler<[string]> = async (context, path) => {
  if (isInDesk()) throw callError('desk-option', { option: 'course use' })
  const folder = resolveCourseFolder(path)
  if (statSync(folder, { throwIfNoEntry: false })?.isFile()) throw callError('course-file-name', { path })
  const course = await loadCourse(folder, { folder: context.home.cache, version })
  await loadDrills(course)
  await chooseCourse(context.home, course)
  print(context, course)
  if (existsSync(getRegisterFile(context.home)))
    context.remark(context.messages.course.classKeepsItsOwn(stripControl(path)))
  return 0
}
