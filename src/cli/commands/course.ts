import { existsSync, statSync } from 'node:fs'
import { isInDesk } from '../../base/desk.ts'
import { callError } from '../../base/errors.ts'
import { stripControl } from '../../base/text/control.ts'
import { version } from '../../base/version.ts'
import { getRegisterFile } from '../../class/store.ts'
import type { Course } from '../../course/course.ts'
import { loadDrills } from '../../course/drills/read.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { describeSource, findOwnCourseFolder, resolveCourseFolder } from '../../course/load/origin.ts'
import { readBriefing } from '../../progress/store/classroom.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { buildCalendar, formatCalendar } from '../course/calendar.ts'
import { chooseCourse } from '../course/chosen-course.ts'

const print = async (context: CliContext, course: Course): Promise<void> => {
  const { id, labs, drills = [] } = course.file
  const title = course.file.title[context.locale]
  const calendar = buildCalendar(course, context, isInDesk() ? await readBriefing(context.home) : undefined)
  if (context.json)
    return context.printJson({ id, title, labs, drills, ...calendar, folder: findOwnCourseFolder(course.folder) })
  const heading = context.messages.course.inUse({ title, source: describeSource(course.folder, context.messages) })
  context.print([heading, '', ...formatCalendar(context, course, calendar)].join('\n'))
}

/** Runs `quorate course`, which shows the calendar of the course in use. */
export const show: CommandHandler<[]> = async (context) => {
  await print(context, await loadCourse(context.courseFolder, { folder: context.home.cache, version }))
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
  await print(context, course)
  if (existsSync(getRegisterFile(context.home)))
    context.remark(context.messages.course.classKeepsItsOwn(stripControl(path)))
  return 0
}
