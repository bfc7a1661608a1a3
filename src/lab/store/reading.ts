import * as z from 'zod'
import { readJson, writeJson } from './files.ts'
import type { Home } from './home.ts'

const readingSchema = z.object({
  /** The variants of lessons that the learner has chosen, the newest first. */
  variants: z.array(z.string()).readonly(),
  /** The blocks that count as run for the outcomes of predictions, as `LAB ID`. The record of the shells loses them in a rollback. */
  blocks: z.array(z.string()).readonly()
})

/** These values decide which parts of the lessons show. */
export type Reading = z.infer<typeof readingSchema>

export const noReading: Reading = { variants: [], blocks: [] }

/** A damaged file counts as none, because a key brings each of its entries back. */
export const loadReading = async (home: Home): Promise<Reading> =>
  (await readJson(home.reading, readingSchema).catch(() => undefined)) ?? noReading

export const mergeReading = (before: Reading, { variants = [], blocks = [] }: Partial<Reading>): Reading => ({
  variants: [...new Set([...variants, ...before.variants])],
  blocks: [...new Set([...blocks, ...before.blocks])]
})

export const addToReading = async (home: Home, added: Partial<Reading>): Promise<void> =>
  writeJson(home.reading, mergeReading(await loadReading(home), added))
