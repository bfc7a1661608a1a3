import { hash } from 'node:crypto'
import { type DrillCause, type DrillFile, drawnNodes } from '../../course/drills/schema.ts'
import { defect } from '../../errors.ts'
import { nodeNames } from '../../topology.ts'

/** Determines a run of a drill. */
export interface Draw {
  readonly seed: string
  /** Counts from 0. Attempts with one seed go through all causes before one comes again. */
  readonly attempt: number
}

/** Items in an order that a text determines. */
const shuffled = <T>(items: readonly T[], by: string, nameOf: (item: T) => string): readonly T[] =>
  items
    .map((item) => ({ item, rank: hash('sha256', `${by}\n${nameOf(item)}`) }))
    .sort((one, other) => (one.rank < other.rank ? -1 : 1))
    .map(({ item }) => item)

export const drawCause = ({ id, causes }: DrillFile, { seed, attempt }: Draw): DrillCause => {
  const cause = shuffled(causes, `${seed}\n${id}`, (one) => one.id)[attempt % causes.length]
  if (cause === undefined) throw defect('a drill without causes')
  return cause
}

/** The controllers as the kept values `first`, `second` and `third`. Each attempt has another first one than the last. */
export const nodesOfDraw = (name: string, { seed, attempt }: Draw): Readonly<Record<string, string>> => {
  const order = shuffled(nodeNames, `${seed}\n${name}`, String)
  return Object.fromEntries(drawnNodes.map((key, index) => [key, order[(index + attempt) % order.length] ?? '']))
}
