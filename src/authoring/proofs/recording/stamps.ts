import { fillPlaceholders, type Values } from '../../../course/variables.ts'
import { stripShellComments } from './comments.ts'
import type { StateInput } from './inputs.ts'
import type { Changes } from './status.ts'

/** The stamps map the name of each input to its digest. */
export type Stamps = Readonly<Record<string, string>>

export const stampInput = (part: StateInput, values: Values): string =>
  part.stamp((script) => fillPlaceholders(stripShellComments(script), values))

export const stampInputs = (parts: readonly StateInput[], values: Values): Stamps =>
  Object.fromEntries(parts.map((part) => [part.name, stampInput(part, values)]))

/** Tells whether an input would do the same on the controllers as when it was stamped. */
export const isUnchanged = (part: StateInput, values: Values, recorded: Stamps): boolean => {
  if (recorded[part.name] === stampInput(part, values)) return true
  // Earlier releases hashed scripts with their comments, and instructors' courses still have such recordings.
  const { name, stamp } = part.earlier ?? part
  return recorded[name] === stamp((script) => fillPlaceholders(script, values))
}

/** Finds the inputs that differ from their stamps, or that only one side has. */
export const findChanges = (parts: readonly StateInput[], values: Values, recorded: Stamps): Changes => {
  const changes: Changes = new Map()
  for (const part of parts) if (!isUnchanged(part, values, recorded)) changes.set(part.name, part.kind)
  for (const name of Object.keys(recorded)) {
    if (!parts.some((part) => part.name === name)) changes.set(name, name.startsWith('solution ') ? 'below' : 'own')
  }
  return changes
}
