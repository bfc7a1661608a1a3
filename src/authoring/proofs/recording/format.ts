// Each part of a recording has the digest of what was sent to the controllers to get that part.

import * as z from 'zod'
import { releases } from '../../../base/release.ts'
import { nodeNames } from '../../../base/topology.ts'
import { drillRecordingSchema } from '../../../checks/drills/recording.ts'
import { unknownReasons } from '../../../probes/probe.ts'

const node = z.enum(nodeNames)
const sent = z.string()

/** The output says what a section printed on a controller, or why it printed nothing. */
const output = z.union([
  z.strictObject({ output: z.string(), exitCode: z.int() }),
  z.strictObject({ reason: z.enum(unknownReasons) })
])
export type Output = z.infer<typeof output>

const common = {
  version: z.literal(1),
  release: z.literal(releases),
  at: z.iso.datetime(),
  /** The recording took this long, with its rollback, but without building its starting point. */
  tookMs: z.int().optional(),
  /** Seed and prefix give the values of the testbed that was made for the recording. */
  seed: z.string(),
  prefix: z.string(),
  /** These inputs made the state. People see their names, such as `image` or `solution galera`. */
  madeBy: z.record(z.string().regex(/^[a-z0-9 -]+$/), sent),
  sections: z.record(z.string(), z.strictObject({ sent, nodes: z.partialRecord(node, output) }))
}

const stepResult = z.strictObject({ node, exitCode: z.int().nullable(), printed: z.string() })

export const labRecordingSchema = z.strictObject({
  ...common,
  lab: z.string(),
  /** The list has one state, or several mistakes that were made together. */
  states: z.array(z.string()).min(1).readonly(),
  description: z
    .strictObject({
      sent,
      /** This digest covers the script that asked the systems. Without it, only files and machine are recorded. */
      systems: sent.optional(),
      /** This digest covers the script that read the details, if the recording has details. */
      details: sent.optional(),
      /** All checks have passed, so failed checks of learners are compared with this description. */
      isRight: z.literal(true).optional(),
      nodes: z.record(node, z.array(z.array(z.string()).readonly()).readonly())
    })
    .optional(),
  experiments: z.record(
    z.string(),
    z.strictObject({
      sent,
      steps: z.array(z.array(stepResult).readonly()).readonly(),
      undone: z.boolean(),
      /** The durations are in milliseconds, by the name of the step. */
      durations: z.record(z.string(), z.int()).optional()
    })
  ),
  /** `experiments` are kept from this run, which made the same state with the same scripts on other controllers. */
  experimentsFrom: z.strictObject({ at: common.at, seed: common.seed, prefix: common.prefix }).optional(),
  /** Each check needed this many milliseconds of its `within` until it passed. */
  waited: z.record(z.string(), z.int())
})
export type LabRecording = z.infer<typeof labRecordingSchema>

/** `sections` has the output for the checks at the end of the drill. */
export const rehearsalRecordingSchema = z.strictObject({
  ...common,
  /** The name has the form `DRILL/CAUSE/REPAIR`. */
  rehearsal: z.string(),
  draw: z.strictObject({ seed: z.string(), attempt: z.int(), edition: z.int().optional() }),
  run: drillRecordingSchema,
  /** These checks did not pass after the rollback. */
  unhealthy: z.array(z.string()).readonly()
})
export type RehearsalRecording = z.infer<typeof rehearsalRecordingSchema>

export type ProofRecording = LabRecording | RehearsalRecording

export type RecordingTimes = Pick<ProofRecording, 'at' | 'seed' | 'tookMs'>
