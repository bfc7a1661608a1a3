import * as z from 'zod'
import { readJson, writeJson } from './files.ts'
import type { Home } from './home.ts'

const placeSchema = z.object({
  /** This number is the index of the lesson's page. */
  section: z.int().min(0),
  /** This row of the page was the first row in view. */
  row: z.int().min(0)
})

const placesSchema = z.object({
  version: z.literal(1),
  /** This lab was open last. */
  lab: z.string().optional(),
  /** The key is the id of the lab. */
  lessons: z.record(z.string(), placeSchema)
})

/** The places say where the learner was reading when the program ended. */
export type Places = z.infer<typeof placesSchema>

export const nowhere: Places = { version: 1, lessons: {} }

/** The places are only a convenience, so an unreadable file counts as empty. */
export const readPlaces = async (home: Home): Promise<Places> =>
  (await readJson(home.places, placesSchema).catch(() => undefined)) ?? nowhere

export const writePlaces = (home: Home, places: Places): Promise<void> => writeJson(home.places, places)
