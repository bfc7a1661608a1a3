// This module collects the known work on each task of a lab, from the journal, the lesson and the command log.

import type { TaskWork } from '../../checks/judge/task-state.ts'
import type { CourseLab } from '../../course/course.ts'
import type { LessonBlock } from '../../course/lesson/blocks.ts'
import type { PlacedRun } from '../../course/lesson/failures.ts'
import type { Page } from '../../course/lesson/lesson-steps.ts'
import { type LabWork, noWork } from '../../progress/store/contents.ts'

export interface WorkSources {
  readonly pages: readonly Page[]
  readonly blocks: readonly LessonBlock[]
  readonly runs: readonly PlacedRun[]
  readonly work: LabWork | undefined
  /** The checks began at this time, in ms since 1970. */
  readonly began: number
}

const hasRun = (block: LessonBlock, runs: readonly PlacedRun[]): boolean => {
  const nodes = runs.flatMap((run) => (run.block === block ? run.node : []))
  return nodes.length > 0 && (block.changes === 'cluster' || block.nodes.every((node) => nodes.includes(node)))
}

export const listTaskWork = (lab: CourseLab, sources: WorkSources): readonly TaskWork[] => {
  const { pages, blocks, runs, work = noWork, began } = sources
  const earlier = runs.filter(({ at }) => at < began)
  const fullId = (name: string): string => `${lab.id}.${name}`
  return lab.tasks.map(({ id }) => {
    const own = pages.filter(({ task }) => task === id)
    const needed = blocks.filter(({ task, isOptional, changes }) => task === id && !isOptional && changes !== 'nothing')
    // The lesson's own run has a script for each thing that the learner does by hand.
    const hasHandWork = own.some(({ steps }) => steps.some(({ kind }) => kind === 'run'))
    const isComplete = !hasHandWork && needed.length > 0 && needed.every((block) => hasRun(block, earlier))
    const hasTyped = runs.some((run) => run.task === id && !run.isSolution && run.block?.changes !== 'nothing')
    return {
      id,
      typed: isComplete ? 'all' : hasTyped ? 'some' : 'nothing',
      isSolved: work.solved.includes(id),
      lastBlock: runs.at(-1)?.block?.id,
      passedBefore: Object.keys(work.reached).map(fullId),
      waiting: own.flatMap(({ later }) => later.map(fullId))
    }
  })
}
