// This module stores the course that `course use` has chosen, and the points that its labs had at that time.

import { resolve } from 'node:path'
import * as z from 'zod'
import { stripControl } from '../../base/text/control.ts'
import { version } from '../../base/version.ts'
import type { Course } from '../../course/course.ts'
import { getWrittenPoints } from '../../course/course.ts'
import { builtInFolder, isInherited } from '../../course/load/built-in.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { readJson, writeJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import type { CliContext } from '../context.ts'

const choiceSchema = z.object({
  folder: z.string().optional(),
  /** The keys are the id of a course, and then the id of an inherited lab. */
  points: z.record(z.string(), z.record(z.string(), z.number())).default({})
})
type CourseChoice = z.infer<typeof choiceSchema>

export const readCourseChoice = async (home: Home): Promise<CourseChoice> =>
  (await readJson(home.course, choiceSchema)) ?? { points: {} }

const inheritedPoints = (course: Course): Readonly<Record<string, number>> =>
  Object.fromEntries(
    course.labs.filter(({ folder }) => isInherited(course, folder)).map((lab) => [lab.id, getWrittenPoints(lab)])
  )

export const buildCourseChoice = async (home: Home, course: Course): Promise<CourseChoice> => {
  const { points } = await readCourseChoice(home).catch(() => ({ points: {} }))
  const folder = course.folder === builtInFolder ? undefined : resolve(course.folder)
  return { folder, points: { ...points, [course.file.id]: inheritedPoints(course) } }
}

/** Makes a course the default of all commands, and accepts its present points. */
export const chooseCourse = async (home: Home, course: Course): Promise<void> =>
  writeJson(home.course, await buildCourseChoice(home, course))

/** Warns that an update has changed the points of a course, until `course use` accepts them. New labs are noted. */
export const warnOfChangedPoints = async ({
  home,
  courseFolder,
  messages,
  paint,
  remark
}: CliContext): Promise<void> => {
  const [course, choice] = await Promise.all([
    loadCourse(courseFolder, { folder: home.cache, version }),
    readCourseChoice(home)
  ])
  const [now, known = {}] = [inheritedPoints(course), choice.points[course.file.id]]
  const labs = Object.entries(now)
    .map(([id, after]) => ({ id, before: known[id] ?? after, after }))
    .filter(({ before, after }) => before !== after)
  if (labs.length > 0)
    remark(paint('warning', stripControl(messages.course.pointsChanged({ folder: courseFolder, labs }))))
  if (Object.keys(now).some((id) => known[id] === undefined))
    await writeJson(home.course, { ...choice, points: { ...choice.points, [course.file.id]: { ...now, ...known } } })
}
