import { hash } from 'node:crypto'
import * as z from 'zod'
import { nodeNames } from '../../base/topology.ts'
import { answerSchema } from '../outages/log.ts'
import { count, timelineSchema } from '../outages/timeline.ts'

/** A recording is the stored result of a drill or a measurement. It may come from a student, so sizes are limited. */

const name = z.string().regex(/^[a-z][a-z0-9.-]{0,127}$/)

/** `lost` is null if it could not be counted, because the service was not back. */
const writesSchema = z.strictObject({ acknowledged: count, lost: count.nullable() })
export type Writes = z.infer<typeof writesSchema>

const measured = {
  version: z.literal(1),
  run: z.string().regex(/^[0-9a-f]{8}$/),
  startedAt: z.iso.datetime(),
  slowness: z.number().min(1).max(1000),
  timeline: timelineSchema,
  rows: writesSchema,
  messages: writesSchema
}

export const maxNotesLength = 2000

export const drillRecordingSchema = z.strictObject({
  ...measured,
  drill: name,
  cause: name,
  /** The right answer names these controllers. */
  nodes: z.array(z.enum(nodeNames)).max(3),
  end: z.enum(['finished', 'given-up']),
  firstAnswer: answerSchema,
  answer: answerSchema,
  isRolledBack: z.boolean(),
  /** Only planned work has this key. */
  isWorkDone: z.boolean().optional(),
  /** The `unpassed` checks did not pass at the end. The `failed` checks among them really failed. */
  unpassed: z.array(name).max(500),
  failed: z.array(name).max(500),
  /** An incident of a shift has its number, and the ms from the users' report until the diagnosis last changed. */
  incident: z.strictObject({ number: z.int().min(1).max(9), answeredAfter: count.optional() }).optional(),
  /** The learner has written these notes after the review. */
  notes: z.string().max(maxNotesLength).optional()
})
export type DrillRecording = z.infer<typeof drillRecordingSchema>

export const clientRecordingSchema = z.union([drillRecordingSchema, z.strictObject({ ...measured, fault: name })])
export type ClientRecording = z.infer<typeof clientRecordingSchema>
export type Measurement = Exclude<ClientRecording, DrillRecording>

/** A measurement names its fault together with the role of the victim, as in `cut-off.holder`. */
export const getFaultId = ({ fault }: Measurement): string => fault.replace(/\..*/, '')

/** Ties a recording to its line in the journal. Parsing puts the keys into one order. */
export const hashRecording = ({ notes: _, ...recording }: DrillRecording): string =>
  hash('sha256', JSON.stringify(drillRecordingSchema.parse(recording)))
