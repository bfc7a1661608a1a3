// From this output of the controllers, an instructor's course judges the checks again. All sizes are limited.

import { join } from 'node:path'
import * as z from 'zod'
import { plainTextSchema } from '../../base/text/plain-text.ts'
import { isPrefix, nodeNames } from '../../base/topology.ts'
import { hostTroubles } from '../../checks/judge/experiment.ts'
import { askedValuesSchema } from '../../course/asked-values.ts'
import { unknownReasons } from '../../probes/probe.ts'
import { readJson, writeJson } from './files.ts'
import type { Home } from './home.ts'

export const checkId = z.string().regex(/^[a-z][a-z0-9-]{0,63}\.[a-z][a-z0-9-]{0,63}$/)

/** Any name of this form is accepted, because other versions may have other sections. */
const section = z.string().regex(/^[a-z]{1,40}\.[a-zA-Z]{1,40}$/)
export const perNode = <T extends z.ZodType>(value: T) =>
  z.strictObject({ controller1: value, controller2: value, controller3: value })

/** The limit equals the limit for the output of a script (`probe/script.ts`). */
const output = z.string().max(1_000_000)

const reply = z.union([
  z.strictObject({ nonce: z.string().regex(/^[0-9a-f]{32}$/), output }),
  z.strictObject({ reason: z.enum(unknownReasons) })
])

/** A step of an experiment keeps at most this many characters of one controller's output. */
export const maxPrinted = 16_000

const experiment = z.strictObject({
  check: checkId,
  /** The list has the results of each step that was run. */
  steps: z
    .array(
      z
        .array(
          z.strictObject({
            node: z.enum(nodeNames),
            exitCode: z.int().nullable(),
            printed: z.string().max(maxPrinted)
          })
        )
        .max(3)
        .readonly()
    )
    .max(500)
    .readonly(),
  /** The check had this number of earlier versions. The key is missing if the number is 0. */
  revision: z.int().min(1).optional(),
  /** The experiment has passed, but not in its first try. */
  wasRepeated: z.literal(true).optional(),
  /** This flag is true if all changes were undone. */
  undone: z.boolean(),
  /** For this reason, the experiment had no fair try, or a step got no answer. */
  noAnswer: z.enum([...hostTroubles, 'other-lab', 'cluster']).optional()
})

export const looksSchema = z
  .array(z.strictObject({ at: z.iso.datetime(), sections: z.array(section).max(200), nodes: perNode(reply) }))
  .max(10)

export const recordedExperimentsSchema = z.array(experiment).max(200)

export interface RecordedOutput {
  readonly looks: z.infer<typeof looksSchema>
  readonly experiments: z.infer<typeof recordedExperimentsSchema>
}

/** The evidence has the best state of one run of a challenge, and each experiment that has passed in the run. */
export const challengeEvidenceSchema = z.strictObject({
  run: z.string().regex(/^[\w-]{1,80}$/),
  /** These keys have the version of Quorate, and the addresses and the values of the controllers. */
  quorate: plainTextSchema(40),
  prefix: z.string().refine(isPrefix),
  asked: askedValuesSchema,
  /** The learner's course had the checks with these names. */
  checks: z.array(z.string().max(64)).max(500),
  /** In a repair, this output shows the controllers before the learner got them. */
  start: looksSchema.optional(),
  looks: looksSchema,
  /** `untested` names the checks whose promises the experiment has left out, because they had not passed yet. */
  experiments: z.array(experiment.extend({ untested: z.array(z.string().max(64)).max(500).optional() })).max(200)
})
export type ChallengeEvidence = z.infer<typeof challengeEvidenceSchema>

export const getChallengeEvidenceFile = (home: Home, run: string): string => join(home.challenges, `${run}.json`)

/** A damaged file counts as missing. The grade then says that the evidence is missing. */
export const readChallengeEvidence = (home: Home, run: string): Promise<ChallengeEvidence | undefined> =>
  readJson(getChallengeEvidenceFile(home, run), challengeEvidenceSchema).catch(() => undefined)

export const writeChallengeEvidence = (home: Home, evidence: ChallengeEvidence): Promise<void> =>
  writeJson(getChallengeEvidenceFile(home, evidence.run), evidence)
