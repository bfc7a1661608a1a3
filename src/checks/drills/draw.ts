import { type Draw, shuffleItems } from '../../base/draw.ts'
import { internalError } from '../../base/errors.ts'
import type { DrillCause, DrillFile } from '../../course/drills/schema.ts'

/** The draw of a run names an edition, so that causes that are added later do not change the draw. */
export interface DrillDraw extends Draw {
  /** A stored draw without an edition has the edition 1. */
  readonly edition?: number | undefined
  /** An exam has no false alarm, because a false alarm would not count, and cost only some learners their time. */
  readonly isOfExam?: boolean | undefined
}

const editionsOf = ({ causes }: DrillFile): readonly number[] => [...new Set(causes.map(({ since }) => since))]

/** Makes a draw among all causes that the drill has today. */
export const makeDraw = (drill: DrillFile, draw: DrillDraw): DrillDraw => ({
  ...draw,
  edition: Math.max(...editionsOf(drill))
})

/** A seed that a group shares gives the same cause in every release: of edition 1, or of N for `SEED@N`. */
export const makeSharedDraw = (seed: string): DrillDraw => ({
  seed,
  attempt: 0,
  edition: Number(/@([1-9]\d{0,3})$/.exec(seed)?.[1] ?? 1)
})

const causesInOrder = (drill: DrillFile, { seed, edition = 1, isOfExam }: DrillDraw): readonly DrillCause[] => {
  // A whole drill may be newer than the edition of a shared seed.
  const latest = Math.max(edition, Math.min(...editionsOf(drill)))
  const causes = drill.causes.filter(({ since }) => since <= latest)
  const real = causes.filter(({ kind }) => kind !== 'none')
  return shuffleItems(isOfExam && real.length > 0 ? real : causes, `${seed}\n${drill.id}`, ({ id }) => id)
}

export const drawCause = (drill: DrillFile, draw: DrillDraw): DrillCause => {
  const causes = causesInOrder(drill, draw)
  const cause = causes[draw.attempt % causes.length]
  if (cause === undefined) throw internalError('a drill without causes')
  return cause
}

/** Lists the cause of a draw in each edition, because a submission does not say which edition its run had. */
export const listEditionCauses = (drill: DrillFile, draw: DrillDraw): readonly DrillCause[] =>
  editionsOf(drill).map((edition) => drawCause(drill, { ...draw, edition }))

/** Finds the first attempt with a seed that draws a given cause of the drill. */
export const findDrawOfCause = (drill: DrillFile, cause: DrillCause, seed: string): DrillDraw => {
  const first = makeDraw(drill, { seed, attempt: 0 })
  return { ...first, attempt: causesInOrder(drill, first).indexOf(cause) }
}
