// Tasks that the reference solution did earn nothing (docs/reference/grading.md, "What counts").

import type { CourseLab } from '../../course/course.ts'
import type { JournalLine } from '../journal/journal-line.ts'
import type { Timeline } from '../snapshots/timeline.ts'
import type { Contents } from '../store/contents.ts'
import { listLinesOfLab } from './lines-of-lab.ts'

type Journal = readonly JournalLine[]

/** Lists the tasks that earn nothing in one state of the controllers. */
export const listSolvedTasks = (
  { journal, timeline }: { readonly journal: Journal; readonly timeline: Timeline },
  lab: string,
  state: Contents = timeline.present
): readonly string[] => {
  // The snapshots of a recovered seat also list the tasks that were rebuilt for free.
  const tasks = listLinesOfLab(journal, lab).flatMap((line) =>
    line.event === 'solved' && line.controllers === timeline.controllers ? line.task : []
  )
  return [...new Set(tasks)].filter((task) => state.labs[lab]?.solved.includes(task))
}

export type CheckRun = Extract<JournalLine, { event: 'checked' }>

/** Lists the runs of a lab's checks, oldest first, without the results on the files of the reference solution. */
export const listOwnRuns = (journal: Journal, lab: CourseLab): readonly CheckRun[] =>
  journal.flatMap((line) => {
    if (line.event !== 'checked' || line.lab !== lab.id) return []
    if (line.solved === undefined) return line
    const own = lab.checks.filter(({ task }) => !line.solved?.includes(task)).map(({ id }) => id)
    return { ...line, checks: Object.fromEntries(Object.entries(line.checks).filter(([id]) => own.includes(id))) }
  })
