import * as z from 'zod'
import { readJson, writeJson } from './files.ts'
import type { Home } from './home.ts'

const readingSchema = z.object({
  /** The learner has chosen these variants of lessons. The newest choice comes first. */
  variants: z.array(z.string()).readonly(),
  /** These blocks (`LAB ID`) count as run for predictions. The command log would lose them in a rollback. */
  blocks: z.array(z.string()).readonly()
})

/** These values decide which parts of the lessons show. */
export type Reading = z.infer<typeof readingSchema>

export const noReading: Reading = { variants: [], blocks: [] }

/** A damaged file counts as empty, because the learner can bring each entry back with a key press. */
export const loadReading = async (home: Home): Promise<Reading> =>
  (await readJson(home.reading, readingSchema).catch(() => undefined)) ?? noReading

export const mergeReading = (before: Reading, { variants = [], blocks = [] }: Partial<Reading>): Reading => ({
  variants: [...new Set([...variants, ...before.variants])],
  blocks: [...new Set([...blocks, ...before.blocks])]
})

export const addToReading = async (home: Home, added: Partial<Reading>): Promise<void> =>
  writeJson(home.reading, mergeReading(await loadReading(home), added))
