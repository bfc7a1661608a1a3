// This module finds the hints that cost points, in a course that has a `hintCost`.

import type { CourseLab } from '../../course/course.ts'
import type { JournalLine } from '../journal/journal-line.ts'
import { hasPassedTask } from './earned.ts'

/**
 * Counts the hints of each task that the learner took before the task had passed.
 * @param lines has only the lines of this lab
 */
export const countPaidHints = (lines: readonly JournalLine[], lab: CourseLab): ReadonlyMap<string, number> => {
  const lastRungs = new Map<string, number>()
  const paid = new Map<string, number>()
  for (const [index, line] of lines.entries()) {
    if (line.event !== 'hint') continue
    const { task, rung, isFree } = line
    // After an import, a journal can have the same hint twice.
    const added = rung - (lastRungs.get(task) ?? 0)
    if (added <= 0) continue
    lastRungs.set(task, rung)
    if (!isFree && !hasPassedTask(lines.slice(0, index), lab, task)) paid.set(task, (paid.get(task) ?? 0) + added)
  }
  return paid
}
