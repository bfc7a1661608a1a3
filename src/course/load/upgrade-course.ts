// This module brings the YAML of a course to today's form before a schema reads it. The files stay as they are, because
// the digest in each submission covers their text.

import type { Course } from '../course.ts'
import { listExamGaps } from '../grading/exam.ts'
import { alwaysOpen } from '../grading/open-book.ts'
import type { DrillOutline } from '../grading/parts.ts'
import { isMapping } from './yaml.ts'

type Mapping = Readonly<Record<string, unknown>>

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

export interface CourseContent extends Pick<Course, 'labs'> {
  readonly drills: readonly DrillOutline[]
}

const asList = (written: unknown): readonly unknown[] => (Array.isArray(written) ? written : [])

const without = (key: string, written: unknown): unknown =>
  isMapping(written) ? Object.fromEntries(Object.entries(written).filter(([name]) => name !== key)) : written

/** An open-book exam was the only work that counted. Its learners also did the labs between its labs, for no points. */
const upgradeOpenBook = (course: Mapping, grading: Mapping, exam: Mapping, content: CourseContent): Mapping => {
  const labs = asList(exam['labs']).map(String)
  const drills = content.drills.filter(({ id }) => asList(exam['drills']).includes(id))
  const between = listExamGaps(content, { labs }, drills).map(({ id }) => id)
  const { weights = {} } = grading
  const isTaken = [...asList(course['labs']), 'drills', 'challenges'].includes(exam['id'])
  const upgraded = {
    ...exam,
    ...alwaysOpen,
    ...(isTaken && { id: `${exam['id']}-exam` }),
    ...(between.length > 0 && { labs: [...labs, ...between] }),
    taught: false
  }
  return {
    ...course,
    ungraded: [...asList(course['labs']), ...(asList(course['drills']).length > 0 ? ['drills'] : [])],
    grading: {
      ...grading,
      exams: [without('openBook', upgraded)],
      ...(isMapping(weights) && { weights: { ...weights, ...Object.fromEntries(between.map((id) => [id, 0])) } })
    }
  }
}

/** `grading.exam` and `openBook` become an ordinary exam, and `helpCost` is dropped. */
export const upgradeCourse = (course: unknown, content: CourseContent): unknown => {
  if (!isMapping(course) || !isMapping(course['grading'])) return course
  const { exam, challenges, ...others } = course['grading']
  const grading = { ...others, ...(challenges !== undefined && { challenges: without('helpCost', challenges) }) }
  const { exams = [] } = others
  const [first, second] = [...(isMapping(exam) ? [{ id: 'exam', openBook: true, ...exam }] : []), ...asList(exams)]
  if (isMapping(first) && first['openBook'] === true && second === undefined)
    return upgradeOpenBook(course, grading, first, content)
  const scheduled = asList(exams).map((one) =>
    isMapping(one) && one['openBook'] === false ? without('openBook', one) : one
  )
  return {
    ...course,
    grading: { ...grading, ...(exam !== undefined && { exam }), ...(scheduled.length > 0 && { exams: scheduled }) }
  }
}
