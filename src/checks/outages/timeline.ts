// A timeline has the client's results and the events, second by second. It may come from a student, so sizes are
// limited.

import * as z from 'zod'
import { operationNames } from '../../course/drills/schema.ts'
import { commandShape, markNames, maxTextLength, noticeShape } from './log.ts'

/** The client ends by itself after this many seconds. */
export const maxRunSeconds = 2 * 60 * 60

/** At most this many notices, this many commands and this many pauses are kept. */
export const maxEvents = 500

/** A time counts the milliseconds since the client started. */
const at = z
  .int()
  .min(0)
  .max((maxRunSeconds + 60) * 1000)
export const count = z.int().min(0).max(10_000_000)

const trackSchema = z.strictObject({
  name: z.enum(operationNames),
  /** The last operation ended at this time. */
  until: at,
  answered: count,
  slow: count,
  failed: count,
  /** Each second has two characters: its sign (`=~!x` or a space), and its outage in twentieths, from `a` on. */
  seconds: z
    .string()
    .max(2 * (maxRunSeconds + 60))
    .regex(/^(?:[=~!x ][a-u])*$/),
  /** Only the most frequent errors are kept. */
  errors: z.array(z.strictObject({ text: z.string().max(maxTextLength), count })).max(5)
})
export type Track = z.infer<typeof trackSchema>

export const timelineSchema = z.strictObject({
  tracks: z.array(trackSchema).max(operationNames.length),
  pauses: z.array(z.strictObject({ at, ms: z.int().min(0) })).max(maxEvents),
  notices: z.array(z.strictObject({ at, ...noticeShape })).max(maxEvents),
  commands: z.array(z.strictObject({ at, ...commandShape })).max(maxEvents),
  marks: z.partialRecord(z.enum(markNames), at)
})
export type Timeline = z.infer<typeof timelineSchema>
