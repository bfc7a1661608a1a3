import type { DrillCause, DrillFile } from '../../course/drills/schema.ts'
import { type Draw, shuffled } from '../../draw.ts'
import { defect } from '../../errors.ts'

export const drawCause = ({ id, causes }: DrillFile, { seed, attempt }: Draw): DrillCause => {
  const cause = shuffled(causes, `${seed}\n${id}`, (one) => one.id)[attempt % causes.length]
  if (cause === undefined) throw defect('a drill without causes')
  return cause
}
