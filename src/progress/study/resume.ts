// This module lets a learner continue on other controllers: after an import, or after the recovery of a seat.

import { type Course, type CourseLab, isOfQuestions, isStandalone, listNeededLabs } from '../../course/course.ts'
import type { JournalLine } from '../journal/journal-line.ts'
import { hasFailedWork, hasPassed, wasDoneElsewhere } from '../score/earned.ts'
import { isGreen } from '../score/work.ts'
import { findClosedParts } from './schedule.ts'
import type { Study } from './study.ts'

/**
 * Finds the lab with which a learner continues in the course's workspace: the lab after the last passed lab. The result
 * never needs the solution of a lab that is closed.
 */
export const findLabToResume = (course: Course, journal: readonly JournalLine[]): string | undefined => {
  const closed = findClosedParts(course, Date.now())
  const labs = course.labs.filter(
    (lab, index, all) =>
      !isOfQuestions(lab) && !isStandalone(course, lab) && !all.slice(0, index + 1).some(({ id }) => closed.has(id))
  )
  const next = labs.findLastIndex((lab) => hasPassed(journal, lab)) + 1
  return labs[Math.min(next, labs.length - 1)]?.id
}

/** Finds the lab for `goto --needed`. Earlier labs must keep their points, so it stops at a failed experiment. */
export const findLabToResumeForFree = (course: Course, journal: readonly JournalLine[]): string | undefined => {
  const nextId = findLabToResume(course, journal)
  const next = course.labs.find(({ id }) => id === nextId)
  if (next === undefined) return undefined
  return (listNeededLabs(course, next).find((lab) => hasFailedWork(journal, lab)) ?? next).id
}

/**
 * Finds the labs that were passed on another computer and never on these controllers, if the start of `target` can
 * include them. Without these labs, the next hand-in of all labs would have fewer points than the last hand-in.
 */
export const findLabsToRebuild = (study: Study, target: CourseLab): readonly CourseLab[] => {
  const { course, closed, timeline, journal } = study
  const states = [timeline.present, ...timeline.milestones.flatMap(({ holds }) => holds ?? [])]
  const isHere = (lab: CourseLab): boolean => states.some(({ labs }) => isGreen(lab, labs[lab.id]))
  const isPassedThere = (lab: CourseLab): boolean =>
    lab.tasks.every(({ id }) => wasDoneElsewhere(journal, lab, id)) && !hasFailedWork(journal, lab)
  const mayBeSolved = (lab: CourseLab): boolean =>
    lab.id !== target.id && !closed.has(lab.id) && !isStandalone(course, lab)
  return course.labs
    .filter((lab) => !isOfQuestions(lab) && isPassedThere(lab) && !isHere(lab))
    .map((lab) => [...listNeededLabs(course, lab).filter((need) => !isOfQuestions(need)), lab])
    .flatMap((labs) => (labs.every(mayBeSolved) ? labs : []))
}
