// A hand-in from its start until its file is written. After an interruption, it can go on from here.

import * as z from 'zod'
import { readJson, writeJson } from './files.ts'
import type { Home } from './home.ts'
import { findHolder } from './lock.ts'

const handInSchema = z.object({
  /** As the learner named them; none for all that count. */
  labs: z.array(z.string()).readonly(),
  startedAt: z.iso.datetime(),
  /** It has stopped, although its process may still roll the controllers back. */
  hasStopped: z.boolean().optional(),
  /** One entry for each workspace that is graded. */
  graded: z
    .array(
      z.object({
        workspace: z.string(),
        /** The key of the snapshot that is graded. */
        key: z.string(),
        /** Of `results`, the course and the version of Quorate. Only the same program and course can use the results. */
        checksum: z.string().optional(),
        results: z.unknown().optional()
      })
    )
    .optional()
})
export type BegunHandIn = z.infer<typeof handInSchema>

/** A damaged file counts as none: the next hand-in replaces it. */
export const readHandIn = (home: Home): Promise<BegunHandIn | undefined> =>
  readJson(home.handIn, handInSchema).catch(() => undefined)

export const writeHandIn = (home: Home, handIn: BegunHandIn): Promise<void> => writeJson(home.handIn, handIn)

export const findInterruptedHandIn = async (home: Home): Promise<BegunHandIn | undefined> => {
  const handIn = await readHandIn(home)
  return handIn && (handIn.hasStopped || (await findHolder(home.gradeLock)) === undefined) ? handIn : undefined
}
