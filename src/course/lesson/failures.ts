// This module finds the failures in the command log that still count.

import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { LessonBlock } from './blocks.ts'
import { changesController } from './changes.ts'
import type { CommandLog, ShellRun } from './shell-runs.ts'

export interface PlacedRun extends Omit<ShellRun, 'block'> {
  readonly node: NodeName
  readonly block: LessonBlock | undefined
}

/** Lists a lab's runs on all controllers, oldest first, with their tasks. Runs of deleted blocks are left out. */
export const placeRuns = (log: CommandLog, lab: string, blocks: readonly LessonBlock[]): readonly PlacedRun[] =>
  nodeNames
    .flatMap((node) =>
      (log[node] ?? []).flatMap((run) => {
        const block = blocks.find(({ id }) => id === run.block)
        return run.lab === lab && run.block === block?.id ? { ...run, node, block, task: run.task ?? block?.task } : []
      })
    )
    .toSorted((first, second) => first.at - second.at)

/** Returns the share of `words` that `others` also contains, from 0 to 1. */
export const measureWordOverlap = (words: readonly string[], others: readonly string[]): number =>
  words.filter((word) => others.includes(word)).length / Math.max(1, words.length)

const replaces = (later: PlacedRun, { node, block, task, words = [], failure }: PlacedRun): boolean => {
  if (later.isSolution) return later.task === task
  // A block stays failed until a command succeeds. Among commands that were typed by hand, the last try counts.
  if (later.failure !== undefined && block !== undefined) return false
  if (block !== undefined && later.block === block) return !block.nodes.includes(node) || block.changes === 'cluster'
  if (later.node !== node && changesController(failure?.command ?? '')) return false
  // Other blocks of a page often differ from the failed command in a few words only.
  if (later.block !== undefined) return measureWordOverlap(words, later.block.words) >= (block ? 1 : 2 / 3)
  return Math.max(measureWordOverlap(words, later.words ?? []), measureWordOverlap(later.words ?? [], words)) >= 2 / 3
}

/** Lists the failed runs, except for runs that the lesson expects to fail or that a later run has replaced. */
export const listFailures = (runs: readonly PlacedRun[]): readonly PlacedRun[] =>
  runs.filter(
    (run, at) =>
      run.failure !== undefined && !run.block?.fails && !runs.slice(at + 1).some((later) => replaces(later, run))
  )
