// This module searches the command log for refused commands, and for the blocks of a lesson that were left out.

import type { NodeName } from '../../base/topology.ts'
import type { LessonBlock } from '../../course/lesson/blocks.ts'
import { listFailures, measureWordOverlap, type PlacedRun } from '../../course/lesson/failures.ts'
import type { ShellFinding } from '../judge/finding.ts'
import type { CheckResult } from '../judge/outcome.ts'
import { listUnits, sharesName } from './relevance.ts'

export interface SeenInLab {
  readonly blocks: readonly LessonBlock[]
  readonly runs: readonly PlacedRun[]
  /** The command log of these controllers could be read. */
  readonly nodes: readonly NodeName[]
}

const shownLines = 4

/** Tells whether the learner has typed other blocks of the same page, and has then gone on without this block. */
const isPassedOver = (block: LessonBlock, { blocks, runs }: SeenInLab): boolean => {
  const onPage = runs.filter((run) => run.block?.page === block.page)
  const later = blocks.slice(blocks.indexOf(block) + 1)
  const hasGoneOn = runs.some((run) => run.block && later.includes(run.block) && run.at >= (onPage[0]?.at ?? Infinity))
  const isShown = !block.isHint || onPage.some((run) => run.block?.isHint)
  return hasGoneOn && isShown && !block.isOptional && !onPage.some((run) => run.block?.isOptional)
}

const findMissing = (block: LessonBlock, seen: SeenInLab): readonly ShellFinding[] => {
  const { id, page, task, text, changes } = block
  const isDoneOtherwise = seen.runs.some((run) =>
    run.isSolution
      ? run.task === task
      : run.block === undefined && measureWordOverlap(run.words ?? [], block.words) >= 1 / 2
  )
  const ranOn = seen.nodes.filter((node) => seen.runs.some((run) => run.block === block && run.node === node))
  const nodes = block.nodes.filter((node) => seen.nodes.includes(node) && !ranOn.includes(node))
  const isLeftOut = ranOn.length > 0 ? changes === 'controller' : isPassedOver(block, seen)
  if (isDoneOtherwise || !isLeftOut || nodes.length === 0) return []
  const all = text.split('\n').map((line) => ({ text: line }))
  const quoted = { place: '', lines: all.slice(0, shownLines), omitted: all.slice(shownLines).length, facts: [] }
  return [{ source: 'missing-block', task, block: { id, page }, ranOn, nodes, ...quoted }]
}

const toRefusal = ({ node, task, block, failure }: PlacedRun): ShellFinding => ({
  source: 'refused-command',
  task,
  ...(block && { block: { id: block.id, page: block.page } }),
  nodes: [node],
  place: failure?.command ?? '',
  lines: failure?.errorOutput.slice(-shownLines).map((text) => ({ text })) ?? [],
  facts: []
})

/** Lists the findings in the order of the lesson, because a later failure often follows from an earlier failure. */
const listAll = (seen: SeenInLab): readonly ShellFinding[] => {
  const failures = listFailures(seen.runs)
  const work = seen.blocks.filter(({ changes, fails }) => changes !== 'nothing' && !fails)
  const hasRun = (block?: LessonBlock): boolean => seen.runs.some((run) => run.block === block)
  const ofBlocks = work.flatMap((block, at) => {
    // A failure on a controller that the block does not name is no news: the block is missing on the named ones.
    const isMeant = (node: NodeName): boolean =>
      block.changes === 'cluster' || block.nodes.length === 0 || block.nodes.includes(node)
    const refused = failures.filter((run) => run.block === block && isMeant(run.node)).map(toRefusal)
    // A learner who leaves out a demonstration also leaves out the block that ends the demonstration.
    const isChoice =
      !hasRun(block) &&
      [work[at - 1], work[at + 1]].some((next) => next?.page === block.page && !next.isOptional && !hasRun(next))
    return [...refused, ...(isChoice ? [] : findMissing(block, seen))]
  })
  return [
    ...ofBlocks,
    ...failures
      .filter(({ block }) => block === undefined)
      .slice(-1)
      .map(toRefusal)
  ]
}

/** @returns a function that gives a check the findings of its task, and a red check also recent related findings */
export const createShellFinder = (seen: SeenInLab): ((check: CheckResult) => readonly ShellFinding[]) => {
  const all = listAll(seen)
  const recent = [...new Set(seen.runs.toReversed().map(({ task }) => task))].slice(0, 2)
  return ({ task, outcome, failedFacts = [], observed = '' }) => {
    const isRelated = ({ place, lines }: ShellFinding): boolean => {
      const texts = [place, ...lines.map(({ text }) => text)]
      return sharesName(texts, observed) || listUnits(failedFacts).some((unit) => texts.join().includes(unit))
    }
    const ofOthers = all.filter((found) => found.task !== task && recent.includes(found.task) && isRelated(found))
    // With two mistakes in one task, each check begins with the mistake that names what the check has found.
    const own = all
      .filter((found) => found.task === task)
      .toSorted((first, second) => Number(isRelated(second)) - Number(isRelated(first)))
    return outcome === 'fail'
      ? [...own, ...ofOthers.map((found) => ({ ...found, isOfOtherTask: true as const }))]
      : outcome === 'not-yet'
        ? own
        : []
  }
}
