import type { DrillCause, DrillFile } from '../../course/drills/schema.ts'
import { type Draw, shuffled } from '../../draw.ts'
import { defect } from '../../errors.ts'

const causesInOrder = ({ id, causes }: DrillFile, seed: string): readonly DrillCause[] =>
  shuffled(causes, `${seed}\n${id}`, (one) => one.id)

export const drawCause = (drill: DrillFile, { seed, attempt }: Draw): DrillCause => {
  const cause = causesInOrder(drill, seed)[attempt % drill.causes.length]
  if (cause === undefined) throw defect('a drill without causes')
  return cause
}

/** The first attempt with a seed that draws one of the drill's causes. */
export const drawOfCause = (drill: DrillFile, cause: DrillCause, seed: string): Draw => ({
  seed,
  attempt: causesInOrder(drill, seed).indexOf(cause)
})
