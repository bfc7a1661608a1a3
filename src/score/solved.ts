// Tasks that the reference solution did earn nothing (docs/reference/grading.md, "What counts").

import type { CourseLab } from '../course/course.ts'
import type { Timeline } from '../lab/snapshots/timeline.ts'
import type { Contents } from '../lab/store/contents.ts'
import type { JournalLine } from '../lab/store/journal-line.ts'
import { listLinesOfLab } from './lines-of-lab.ts'

type Journal = readonly JournalLine[]

const listSolved = (journal: Journal, lab: string, controllers: string | undefined): readonly string[] =>
  listLinesOfLab(journal, lab)
    .filter((line) => line.event === 'solved')
    .flatMap((line) => (line.controllers === controllers ? line.task : []))

/** Lists the tasks that `solve` did. These tasks earn nothing in any state. */
export const listForfeitedTasks = (journal: Journal, lab: string): readonly string[] =>
  listSolved(journal, lab, undefined)

/** Lists the tasks that earn nothing in one state of the controllers. */
export const listSolvedTasks = (
  { journal, timeline }: { readonly journal: Journal; readonly timeline: Timeline },
  lab: string,
  state: Contents = timeline.present
): readonly string[] => {
  // The snapshots of a recovered seat also list the tasks that were rebuilt for free.
  const held = listSolved(journal, lab, timeline.controllers).filter((task) => state.labs[lab]?.solved.includes(task))
  return [...new Set([...listForfeitedTasks(journal, lab), ...held])]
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
