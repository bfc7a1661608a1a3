// This module finds the lab that Quorate offers at the end of a lab.

import { type Course, type CourseLab, isOptional, isStandalone } from '../../course/course.ts'
import type { LabProgress } from '../score/progress.ts'

export interface NextLab {
  readonly lab: CourseLab
  /** These optional labs stand between the present lab and the next lab. */
  readonly optional: readonly CourseLab[]
}

/** Finds the next open lab, or else a skipped lab. Optional labs come after all other labs. */
export const findNextLab = (
  course: Pick<Course, 'labs' | 'file'>,
  progress: ReadonlyMap<string, Pick<LabProgress, 'state'>>,
  present: CourseLab
): NextLab | undefined => {
  const { labs } = course
  const isOpen = (lab: CourseLab): boolean => progress.get(lab.id)?.state === 'open'
  const isBehind = (lab: CourseLab): boolean =>
    lab === present || progress.get(lab.id)?.state === 'passed' || isStandalone(course, lab)
  // A standalone lab is never locked, but it expects the knowledge of the labs before it.
  const isDue = (lab: CourseLab): boolean =>
    isOpen(lab) && (!isStandalone(course, lab) || labs.slice(0, labs.indexOf(lab)).every(isBehind))
  const at = labs.indexOf(present)
  const due = [...labs.slice(at + 1), ...labs.slice(0, at)].filter(isDue)
  const lab = due.find(({ id }) => !isOptional(course, id)) ?? due[0]
  return lab && { lab, optional: labs.slice(at + 1, labs.indexOf(lab)).filter(isDue) }
}
