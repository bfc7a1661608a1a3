import { addSums, type LabGrade } from '../../score/grade.ts'

/** The help with which a grade was earned. */
export interface Help {
  readonly hints: number
  /** The tasks whose answer was shown before a check of theirs passed, as `<lab>.<task>`. */
  readonly revealedTasks: readonly string[]
  /** The points of those checks, before deductions. */
  readonly revealedPoints: number
}

export const sumHelp = (labs: readonly LabGrade[]): Help => {
  const revealed = labs.flatMap(({ id, items }) =>
    items.flatMap((item) => (item.revealed ? { ...item, task: `${id}.${item.task}` } : []))
  )
  return {
    hints: labs.flatMap(({ hints }) => Object.values(hints)).reduce((sum, count) => sum + count, 0),
    revealedTasks: [...new Set(revealed.map(({ task }) => task))],
    revealedPoints: addSums(revealed).points
  }
}
