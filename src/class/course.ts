// A class keeps a copy of its course, so that a command without `--course` cannot replace it.

import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { Course } from '../course/course.ts'
import { copyCourse } from '../course/load/copy.ts'
import type { Home } from '../progress/store/home.ts'
import type { ClassCall } from './call.ts'
import { getRegisterFile } from './store.ts'

const folderOf = (home: Home): string => join(home.folder, 'class', 'course')

/** The result is undefined if the home has no class, and for an earlier release's class until its next `class add`. */
export const findKeptCourse = (home: Home): string | undefined =>
  existsSync(getRegisterFile(home)) && existsSync(folderOf(home)) ? folderOf(home) : undefined

/** Finds the folder of the course that the desks have. */
export const findDesksCourse = ({ home, courseFolder }: Pick<ClassCall, 'home' | 'courseFolder'>): string =>
  findKeptCourse(home) ?? courseFolder

/** Makes a copy of the class's course for a grade, because `class add` may replace the course meanwhile. */
export const prepareGradingCourse = async ({ home, courseFolder, isCourseNamed }: ClassCall): Promise<string> => {
  const kept = findKeptCourse(home)
  if (isCourseNamed || kept === undefined) return courseFolder
  const copy = `${kept}-for-grading`
  await copyCourse(kept, copy)
  return copy
}

export const keepCourse = (home: Home, { folder }: Pick<Course, 'folder'>): Promise<void> =>
  copyCourse(folder, folderOf(home))

/** Learners would notice these differences of another course. */
export interface CourseChange {
  readonly added: readonly string[]
  readonly removed: readonly string[]
  /** These labs have other points. */
  readonly reweighted: readonly string[]
  readonly exams: readonly { readonly id: string; readonly is: 'new' | 'removed' | 'changed' }[]
  /** The rules are, for example, the deadlines and the cost of hints. */
  readonly hasOtherRules: boolean
}

/** The result is undefined if the courses are equal, or differ only in texts and scripts. */
export const compareCourses = (before: Course, after: Course): CourseChange | undefined => {
  const pointsIn = ({ labs }: Course) => new Map(labs.map(({ id, points }) => [id, points]))
  const [old, now] = [pointsIn(before), pointsIn(after)]
  const rulesOf = ({ file }: Course) => {
    const { exams = [], timeZone: _, ...rules } = { hintCost: 0, ...file.grading }
    return [exams, rules] as const
  }
  const [[oldExams, oldRules], [newExams, newRules]] = [rulesOf(before), rulesOf(after)]
  const change: CourseChange = {
    added: [...now.keys()].filter((id) => !old.has(id)),
    removed: [...old.keys()].filter((id) => !now.has(id)),
    reweighted: [...now].flatMap(([id, points]) => (old.has(id) && old.get(id) !== points ? id : [])),
    exams: [...new Set([...oldExams, ...newExams].map(({ id }) => id))].flatMap((id) => {
      const [was, is] = [oldExams, newExams].map((all) => all.find((one) => one.id === id))
      return isDeepStrictEqual(was, is) ? [] : { id, is: !was ? 'new' : !is ? 'removed' : 'changed' }
    }),
    hasOtherRules: !isDeepStrictEqual(oldRules, newRules)
  }
  const { added, removed, reweighted, exams, hasOtherRules } = change
  return [...added, ...removed, ...reweighted, ...exams].length > 0 || hasOtherRules ? change : undefined
}
