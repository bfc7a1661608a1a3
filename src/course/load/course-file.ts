// This module reads what the calendar of a course is made from: `course.yaml`, and the outlines of the drills.

import * as z from 'zod'
import type { DrillOutline } from '../grading/parts.ts'
import { type CourseFile, courseSchema } from '../schema/course.ts'
import { text } from '../schema/values.ts'
import { type CourseContent, upgradeCourse } from './upgrade-course.ts'
import { isMapping, parseYaml, type Reading, type SourceFile, validateYaml } from './yaml.ts'

/** An exam can have its dates in `opens` and `late.labs`, like every other part. */
const addExamDates = (course: unknown): unknown => {
  if (!isMapping(course) || !isMapping(course['grading']) || !Array.isArray(course['grading']['exams'])) return course
  const { opens, late, exams } = course['grading']
  const addDates = (exam: unknown): unknown => {
    if (!isMapping(exam)) return exam
    const take = (key: string, dates: unknown) =>
      isMapping(dates) && Object.hasOwn(dates, String(exam['id'])) && { [key]: dates[String(exam['id'])] }
    return { ...take('opens', opens), ...take('closes', isMapping(late) && late['labs']), ...exam }
  }
  return { ...course, grading: { ...course['grading'], exams: exams.map(addDates) } }
}

/** Parses, upgrades and validates a `course.yaml`. */
export const readCourseFile = (
  source: SourceFile,
  content: CourseContent = { labs: [], drills: [] }
): Reading<CourseFile> => {
  const written = parseYaml(source)
  return written.ok ? validateYaml(source, addExamDates(upgradeCourse(written.value, content)), courseSchema) : written
}

const outlineSchema = z.object({ title: text, needs: z.array(z.string()) })

/** A drill with a mistake gets an empty outline, so that the labs still work. `readDrills` reports the mistake. */
export const outlineDrill = (id: string, source?: SourceFile): DrillOutline => {
  const written = source && parseYaml(source)
  return {
    id,
    title: { en: id, 'zh-CN': id },
    needs: [],
    ...outlineSchema.safeParse(written?.ok && written.value).data
  }
}
