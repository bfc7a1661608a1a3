// A desk and the instructor exchange these signals: a raised hand, that the instructor watches, rules and messages.

import { stat } from 'node:fs/promises'
import * as z from 'zod'
import { isInDesk } from '../../base/desk.ts'
import { nodeNames } from '../../base/topology.ts'
import { readJson, removeFile, writeJson } from './files.ts'
import type { Home } from './home.ts'

export const maxQuestionLength = 200

export const handSchema = z.object({ at: z.iso.datetime(), question: z.string().max(maxQuestionLength) })
export type Hand = z.infer<typeof handSchema>

export const readHand = (home: Home): Promise<Hand | undefined> =>
  readJson(home.hand, handSchema).catch(() => undefined)

/** A hand that is up already keeps its place in the queue. */
export const raiseHand = async (home: Home, question: string): Promise<Hand> => {
  const at = (await readHand(home))?.at ?? new Date().toISOString()
  const hand = { at, question: question.slice(0, maxQuestionLength) }
  await writeJson(home.hand, hand)
  return hand
}

export const lowerHand = (home: Home): Promise<void> => removeFile(home.hand)

let lastNote: Promise<unknown> = Promise.resolve()

/** Writes or removes a note for the instructor's program, in the order of the calls. Errors are ignored. */
const noteInDesk = (path: string, value: unknown): Promise<unknown> => {
  if (isInDesk())
    lastNote = lastNote
      .then(() => (value === undefined ? removeFile(path) : writeJson(path, value)))
      .catch(() => undefined)
  return lastNote
}

/** Says whether a message may be written to the terminal of this process. */
export const noteUiDrawing = (home: Home, isDrawing: boolean): Promise<unknown> =>
  noteInDesk(home.uiDrawing, isDrawing ? process.pid : undefined)

export const failedCommandSchema = z.object({
  at: z.iso.datetime(),
  lab: z.string(),
  node: z.enum(nodeNames),
  command: z.string(),
  error: z.string()
})
export type FailedCommand = z.infer<typeof failedCommandSchema>

export const noteFailedCommand = (home: Home, failed: FailedCommand | undefined): Promise<unknown> =>
  noteInDesk(home.failedCommand, failed)

/** While the instructor watches, the instructor's program renews its note within this many milliseconds. */
export const watchedFor = 15_000

const briefingSchema = z.lazy(() =>
  z.object({
    /** The instructor redoes the learner's homework on new controllers. */
    isRebuilding: z.literal(true).optional(),
    /** The heading of a grade shows this id of the learner. */
    student: z.string().optional(),
    /** This exam is taken on this desk. */
    exam: z.string().optional(),
    /** The instructor has reopened this exam, and the learner can continue it up to the time `until`. */
    reopened: z
      .object({
        exam: z.string(),
        sitting: z.int(),
        minutes: z.number(),
        until: z.iso.datetime()
      })
      .optional(),
    extraMinutes: z.number().default(0),
    /** This object has the learner's own deadline for each lab. */
    due: z.record(z.string(), z.string()).default({}),
    excused: z.array(z.string()).default([])
  })
)
export type Briefing = z.infer<typeof briefingSchema>

/** The briefing only informs the learner. Grades use the instructor's own files. */
export const readBriefing = async (home: Home): Promise<Briefing> =>
  (await readJson(home.briefing, briefingSchema).catch(() => undefined)) ?? briefingSchema.parse({})

const messagesSchema = z.array(z.object({ at: z.iso.datetime(), text: z.string() }))
export type InstructorMessage = z.infer<typeof messagesSchema>[number]

/** Returns the oldest message first. */
export const readMessages = async (home: Home): Promise<readonly InstructorMessage[]> =>
  (await readJson(home.messages, messagesSchema).catch(() => undefined)) ?? []

export const noteMessagesRead = (home: Home): Promise<void> => writeJson(home.messagesRead, new Date())

export interface Classroom {
  readonly isHandUp: boolean
  readonly isWatched: boolean
  readonly hasNewMessage: boolean
}

const writtenAt = async (path: string): Promise<number> => (await stat(path).catch(() => undefined))?.mtimeMs ?? 0

/** The checks run between the instructor's last key and the help, so a key counts for this many milliseconds. */
const typedFor = 60_000

export const hasWatcherJustTyped = async (home: Home): Promise<boolean> =>
  isInDesk() && Date.now() - (await writtenAt(home.watcherTyped)) < typedFor

export const readClassroom = async (home: Home): Promise<Classroom> => {
  const [hand, watched, sent, read] = await Promise.all([
    readHand(home),
    writtenAt(home.watched),
    writtenAt(home.messages),
    writtenAt(home.messagesRead)
  ])
  return { isHandUp: hand !== undefined, isWatched: Date.now() - watched < watchedFor, hasNewMessage: sent > read }
}
