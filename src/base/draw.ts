// The draws for drills and experiments depend on a seed alone, so that a grade can repeat them.

import { hash } from 'node:crypto'
import { nodeNames } from './topology.ts'

/** A draw determines a run of a drill or an experiment. */
export interface Draw {
  readonly seed: string
  /** Attempts count from 0. The attempts with one seed go through all items before an item comes again. */
  readonly attempt: number
}

/** Scripts get the controllers of a draw under these names. */
export const drawnNodes = ['first', 'second', 'third'] as const

/** Puts items into an order that the text `by` determines. */
export const shuffleItems = <T>(items: readonly T[], by: string, nameOf: (item: T) => string): readonly T[] =>
  items
    .map((item) => ({ item, rank: hash('sha256', `${by}\n${nameOf(item)}`) }))
    .sort((one, other) => (one.rank < other.rank ? -1 : 1))
    .map(({ item }) => item)

/** Draws the kept values `first`, `second` and `third`. Three attempts put each controller at each place. */
export const drawNodes = (name: string, { seed, attempt }: Draw): Readonly<Record<string, string>> => {
  const order = shuffleItems(nodeNames, `${seed}\n${name}`, String)
  return Object.fromEntries(drawnNodes.map((key, index) => [key, order[(index + attempt) % order.length] ?? '']))
}
