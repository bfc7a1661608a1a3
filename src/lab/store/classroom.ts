// Signals between a learner's desk and the instructor: a raised hand, and that the instructor is looking.

import { stat } from 'node:fs/promises'
import { z } from 'zod'
import { readJson, removeFile, writeJson } from './files.ts'
import type { Home } from './home.ts'

const longestQuestion = 200

export const handSchema = z.object({ at: z.iso.datetime(), question: z.string().max(longestQuestion) })
export type Hand = z.infer<typeof handSchema>

const readHand = (home: Home): Promise<Hand | undefined> => readJson(home.hand, handSchema).catch(() => undefined)

/** A hand that is up already keeps its place in the queue. */
export const raiseHand = async (home: Home, question: string): Promise<Hand> => {
  const at = (await readHand(home))?.at ?? new Date().toISOString()
  const hand = { at, question: question.slice(0, longestQuestion) }
  await writeJson(home.hand, hand)
  return hand
}

export const lowerHand = (home: Home): Promise<void> => removeFile(home.hand)

export const toggleHand = async (home: Home): Promise<unknown> =>
  (await readHand(home)) === undefined ? raiseHand(home, '') : lowerHand(home)

/** The instructor's program writes its note again within this time as long as it looks, in milliseconds. */
export const watchedFor = 15_000

export interface Classroom {
  readonly isHandUp: boolean
  readonly isWatched: boolean
}

export const readClassroom = async (home: Home): Promise<Classroom> => {
  const [hand, note] = await Promise.all([readHand(home), stat(home.watched).catch(() => undefined)])
  return { isHandUp: hand !== undefined, isWatched: note !== undefined && Date.now() - note.mtimeMs < watchedFor }
}
