// This module brings the YAML of a course to today's form before a schema reads it. The files stay as they are, because
// the digest in each submission covers their text.

import { type CourseFile, courseSchema } from '../schema/course.ts'
import { isMapping, parseYaml, type Reading, type SourceFile, validateYaml } from './yaml.ts'

/** `tier: behaviour` is now `tier: experiment`. */
const upgradeCheck = (check: unknown): unknown =>
  isMapping(check) && check['tier'] === 'behaviour' ? { ...check, tier: 'experiment' } : check

/** `room` is now `resources`. @param written a `lab.yaml`, which `assembleLab` has joined with its other files */
export const upgradeLab = (written: unknown): unknown => {
  if (!isMapping(written)) return written
  const { room, ...lab } = written
  const checks = Array.isArray(lab['checks']) && { checks: lab['checks'].map(upgradeCheck) }
  return { ...(room !== undefined && { resources: room }), ...lab, ...checks }
}

/** `grading.exam` is now an open-book exam in `grading.exams`. */
const upgradeCourse = (course: unknown): unknown => {
  if (!isMapping(course) || !isMapping(course['grading'])) return course
  const { exam, ...grading } = course['grading']
  if (!isMapping(exam)) return course
  const exams = [{ id: 'exam', openBook: true, ...exam }, grading['exams'] ?? []].flat()
  return { ...course, grading: { ...grading, exams } }
}

/** Parses, upgrades and validates a `course.yaml`. */
export const readCourseFile = (source: SourceFile): Reading<CourseFile> => {
  const written = parseYaml(source)
  return written.ok ? validateYaml(source, upgradeCourse(written.value), courseSchema) : written
}
