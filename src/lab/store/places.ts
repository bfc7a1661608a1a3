import * as z from 'zod'
import { readJson, writeJson } from './files.ts'
import type { Home } from './home.ts'

const placeSchema = z.object({
  /** The index of the lesson's page. */
  section: z.int().min(0),
  /** The first row of the page that was in view. */
  row: z.int().min(0)
})

const placesSchema = z.object({
  version: z.literal(1),
  /** The lab that was open last. */
  lab: z.string().optional(),
  /** Where the learner was in each lesson, by lab id. */
  lessons: z.record(z.string(), placeSchema)
})

/** Where the learner was reading when the program ended. */
export type Places = z.infer<typeof placesSchema>

export const nowhere: Places = { version: 1, lessons: {} }

/** The places that were kept last. They are a convenience: a file that cannot be read is as good as none. */
export const readPlaces = async (home: Home): Promise<Places> =>
  (await readJson(home.places, placesSchema).catch(() => undefined)) ?? nowhere

export const writePlaces = (home: Home, places: Places): Promise<void> => writeJson(home.places, places)
