import { addSums, type LabGrade } from '../../progress/score/grade.ts'

/** These numbers say with how much help a grade was earned. */
export interface Help {
  readonly hints: number
  /** The answers of these tasks were shown before one of their checks passed. Each entry is `<lab>.<task>`. */
  readonly revealedTasks: readonly string[]
  /** The checks of the revealed tasks have these points, before deductions. */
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
