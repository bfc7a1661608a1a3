// This module brings the YAML of a course to today's form before a schema reads it. The files stay as they are, because
// the digest in each submission covers their text.

import type * as z from 'zod'
import { type CourseFile, courseSchema } from '../schema/course.ts'
import { labSchema } from '../schema/lab.ts'
import { isMapping, type Mapping, parseYaml, type Reading, type SourceFile, validateYaml } from './yaml.ts'

/** `tier: behaviour` is now `tier: experiment`. */
const upgradeCheck = (check: unknown): unknown =>
  isMapping(check) && check['tier'] === 'behaviour' ? { ...check, tier: 'experiment' } : check

/** `room` is now `resources`. */
const upgradeLab = ({ room, ...lab }: Mapping): Mapping => ({
  ...(room !== undefined && { resources: room }),
  ...lab,
  ...(Array.isArray(lab['checks']) && { checks: lab['checks'].map(upgradeCheck) })
})

/** `grading.exam` is now an open-book exam in `grading.exams`. */
const upgradeCourse = (course: Mapping): Mapping => {
  const { exam, ...grading } = isMapping(course['grading']) ? course['grading'] : {}
  if (!isMapping(exam)) return course
  const exams = [{ id: 'exam', openBook: true, ...exam }, grading['exams'] ?? []].flat()
  return { ...course, grading: { ...grading, exams } }
}

/** Parses, upgrades and validates a `course.yaml`. */
export const readCourseFile = (source: SourceFile): Reading<CourseFile> => {
  const written = parseYaml(source)
  if (!written.ok) return written
  return validateYaml(source, isMapping(written.value) ? upgradeCourse(written.value) : written.value, courseSchema)
}

/** Upgrades and validates the content of a `lab.yaml`, which `assembleLab` has joined with its other files. */
export const validateLabFile = (source: SourceFile, written: unknown): Reading<z.infer<typeof labSchema>> =>
  validateYaml(source, isMapping(written) ? upgradeLab(written) : written, labSchema)
