// A class keeps a copy of its course, so that a command without `--course` cannot replace it.

import { existsSync } from 'node:fs'
import { cp, rename, rm } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import type { Course } from '../course/course.ts'
import { recordingsFolder } from '../course/sources.ts'
import type { Home } from '../lab/store/home.ts'
import { classFile } from './store.ts'

const folderOf = (home: Home): string => join(home.folder, 'class', 'course')

/** Undefined without a class, and for one of an earlier release until its next `class add`. */
export const keptCourse = (home: Home): string | undefined =>
  existsSync(classFile(home)) && existsSync(folderOf(home)) ? folderOf(home) : undefined

/** Replaces the copy. */
export const keepCourse = async (home: Home, source: string): Promise<void> => {
  const folder = folderOf(home)
  const aside = `${folder}.new`
  await rm(aside, { recursive: true, force: true })
  const filter = (path: string): boolean => ![recordingsFolder, '.git'].includes(relative(source, path))
  await cp(source, aside, { recursive: true, dereference: true, filter })
  await rm(folder, { recursive: true, force: true })
  await rename(aside, folder)
}

/** What learners would notice of another course. */
export interface CourseChange {
  readonly added: readonly string[]
  readonly removed: readonly string[]
  /** Labs that have other points. */
  readonly reweighted: readonly string[]
  readonly exam: 'begins' | 'ends' | 'changes' | undefined
  /** Deadlines, or the cost of hints. */
  readonly hasOtherRules: boolean
}

/** Undefined where only texts and scripts differ, or nothing. */
export const changeOf = (before: Course, after: Course): CourseChange | undefined => {
  const pointsIn = ({ labs }: Course) => new Map(labs.map(({ id, points }) => [id, points]))
  const [old, now] = [pointsIn(before), pointsIn(after)]
  const { exam: oldExam, ...oldRules } = { hintCost: 0, ...before.file.grading }
  const { exam: newExam, ...newRules } = { hintCost: 0, ...after.file.grading }
  const change: CourseChange = {
    added: [...now.keys()].filter((id) => !old.has(id)),
    removed: [...old.keys()].filter((id) => !now.has(id)),
    reweighted: [...now].flatMap(([id, points]) => (old.has(id) && old.get(id) !== points ? id : [])),
    exam: isDeepStrictEqual(oldExam, newExam) ? undefined : !oldExam ? 'begins' : !newExam ? 'ends' : 'changes',
    hasOtherRules: !isDeepStrictEqual(oldRules, newRules)
  }
  const { added, removed, reweighted, exam, hasOtherRules } = change
  return [...added, ...removed, ...reweighted].length > 0 || exam !== undefined || hasOtherRules ? change : undefined
}
