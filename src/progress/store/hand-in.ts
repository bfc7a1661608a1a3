// This module stores a hand-in until its file is written, so that an interrupted hand-in can continue.

import * as z from 'zod'
import { readJson, writeJson } from './files.ts'
import type { Home } from './home.ts'
import { findHolder } from './lock.ts'

const handInSchema = z.object({
  /** The learner named these labs. An empty list stands for all labs that count. */
  labs: z.array(z.string()).readonly(),
  startedAt: z.iso.datetime(),
  /** The hand-in told the learner its start at this time, after its first checks. */
  announcedAt: z.iso.datetime().optional(),
  /** The hand-in was interrupted before it had saved the controllers, and saved them only at this time. */
  savedAt: z.iso.datetime().optional(),
  /** The hand-in has stopped, although its process may still roll the controllers back. */
  hasStopped: z.boolean().optional(),
  /** The list has one entry for each workspace that is graded. It is missing until the controllers are saved. */
  graded: z
    .array(
      z.object({
        workspace: z.string(),
        /** The snapshot with this key is graded. */
        key: z.string(),
        /** The checksum covers `results`, the course and Quorate's version, so no other program or course uses them. */
        checksum: z.string().optional(),
        results: z.unknown().optional()
      })
    )
    .readonly()
    .optional()
})
export type BegunHandIn = z.infer<typeof handInSchema>

/** A damaged file counts as missing, and the next hand-in replaces it. */
export const readHandIn = (home: Home): Promise<BegunHandIn | undefined> =>
  readJson(home.handIn, handInSchema).catch(() => undefined)

export const writeHandIn = (home: Home, handIn: BegunHandIn): Promise<void> => writeJson(home.handIn, handIn)

export const findInterruptedHandIn = async (home: Home): Promise<BegunHandIn | undefined> => {
  const handIn = await readHandIn(home)
  return handIn && (handIn.hasStopped || (await findHolder(home.gradeLock)) === undefined) ? handIn : undefined
}
