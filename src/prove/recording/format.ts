// The content of recordings. Each part has the digest of what was sent to the controllers to get it.

import * as z from 'zod'
import { releases } from '../../common/release.ts'
import { nodeNames } from '../../common/topology.ts'
import { drillRecordingSchema } from '../../drill/judge/recording.ts'
import { unknownReasons } from '../../probe/probe.ts'

const node = z.enum(nodeNames)
const sent = z.string()

/** What a section printed on a controller, or why there is nothing. */
const output = z.union([
  z.strictObject({ output: z.string(), exitCode: z.int() }),
  z.strictObject({ reason: z.enum(unknownReasons) })
])
export type Output = z.infer<typeof output>

const common = {
  version: z.literal(1),
  release: z.literal(releases),
  at: z.iso.datetime(),
  /** The time to record it, with its rollback, but without building its starting point. */
  tookMs: z.int().optional(),
  /** Seed and prefix give the values of the lab that was made for the recording. */
  seed: z.string(),
  prefix: z.string(),
  /** What made the state, by a name such as `image` or `solution galera`. The names are shown to people. */
  madeBy: z.record(z.string().regex(/^[a-z0-9 -]+$/), sent),
  sections: z.record(z.string(), z.strictObject({ sent, nodes: z.partialRecord(node, output) }))
}

const stepResult = z.strictObject({ node, exitCode: z.int().nullable(), printed: z.string() })

export const labRecordingSchema = z.strictObject({
  ...common,
  lab: z.string(),
  /** One state, or several mistakes that were made together. */
  states: z.array(z.string()).min(1).readonly(),
  description: z
    .strictObject({
      sent,
      /** The digest of the script that asked the systems. Without it, the recording has only the files and the machine. */
      systems: sent.optional(),
      /** The digest of the script that read the details, if the recording has them. */
      details: sent.optional(),
      /** All checks have passed, so failed checks of learners are compared with it. */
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
      /** Milliseconds, by the name of the step. */
      durations: z.record(z.string(), z.int()).optional()
    })
  ),
  /** The earlier run that `experiments` are kept from. It made the same state with the same scripts, on other controllers. */
  experimentsFrom: z.strictObject({ at: common.at, seed: common.seed, prefix: common.prefix }).optional(),
  /** How much of its `within` each check needed until it passed, ms. */
  waited: z.record(z.string(), z.int())
})
export type LabRecording = z.infer<typeof labRecordingSchema>

/** `sections` has the output for the checks at the end of the drill. */
export const rehearsalRecordingSchema = z.strictObject({
  ...common,
  /** `DRILL/CAUSE/REPAIR` */
  rehearsal: z.string(),
  draw: z.strictObject({ seed: z.string(), attempt: z.int(), edition: z.int().optional() }),
  run: drillRecordingSchema,
  /** Checks that did not pass after the rollback. */
  unhealthy: z.array(z.string()).readonly()
})
export type RehearsalRecording = z.infer<typeof rehearsalRecordingSchema>

export type ProofRecording = LabRecording | RehearsalRecording

export type RecordingTimes = Pick<ProofRecording, 'at' | 'seed' | 'tookMs'>
