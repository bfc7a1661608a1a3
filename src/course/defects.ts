import { hash } from 'node:crypto'
import type { LabFile, MistakeDefinition } from './schema/lab.ts'
import { fillPlaceholders, type Values } from './variables.ts'

/** Draws the mistakes that a lab starts with, one from each group. The same values always give the same mistakes. */
export const drawDefects = (
  { defects, mistakes }: Pick<LabFile, 'defects' | 'mistakes'>,
  values: Values
): readonly MistakeDefinition[] =>
  defects?.groups.flatMap((group, index) => {
    const number = hash('sha256', `${index} ${fillPlaceholders(defects.seed, values)}`, 'buffer').readUInt32BE()
    return mistakes.filter(({ name }) => name === group[number % group.length])
  }) ?? []
