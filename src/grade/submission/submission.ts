import * as z from 'zod'
import { hostTroubles } from '../../check/experiment.ts'
import { outcomes } from '../../check/outcome.ts'
import { isPrefix, nodeNames } from '../../common/topology.ts'
import { drillRecordingSchema } from '../../drill/judge/recording.ts'
import { engineKinds } from '../../engine/engines.ts'
import { remarkSchema } from '../../lab/store/remarks.ts'
import { isGeneralId } from '../../probe/general/general.ts'
import { unknownReasons } from '../../probe/probe.ts'
import { probeIds } from '../../probe/registry.ts'

/**
 * The schema of a submission. All sizes are limited, and unknown keys are errors. Paths in it are only shown, never
 * written to (docs/decisions/013-submissions.md).
 */

/** One line without control characters, for people and spreadsheets. */
const plainText = (most: number) =>
  z
    .string()
    .min(1)
    .max(most)
    // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what is refused
    .regex(/^[^\x00-\x1f\x7f-\x9f\u200b-\u200f\u2028-\u202e\u2060-\u206f\ufeff\p{Surrogate}]+$/u)

export const studentId = plainText(100).regex(/^\S(?:.*\S)?$/u)

const moment = z.iso.datetime()
const hex = (digits: number) => z.string().regex(new RegExp(`^[0-9a-f]{${digits}}$`))
const id = z.string().regex(/^[a-z][a-z0-9-]{0,63}$/)
const checkId = z.string().regex(/^[a-z][a-z0-9-]{0,63}\.[a-z][a-z0-9-]{0,63}$/)
const points = z.number().min(0).max(1_000_000)
/** The id of a general probe has its whole command. */
const probe = z
  .string()
  .max(20_000)
  .refine((id) => isGeneralId(id) || probeIds.some((known) => known === id))
/** The name of a section. Other versions may have other sections. */
const section = z.string().regex(/^[a-z]{1,40}\.[a-zA-Z]{1,40}$/)
const perNode = <T extends z.ZodType>(value: T) =>
  z.strictObject({ controller1: value, controller2: value, controller3: value })

/** At most as long as the output of a script may be (`probe/script.ts`). */
const output = z.string().max(1_000_000)

const reply = z.union([z.strictObject({ nonce: hex(32), output }), z.strictObject({ reason: z.enum(unknownReasons) })])

const experiment = z.strictObject({
  check: checkId,
  /** The results of each step that was run. */
  steps: z
    .array(
      z
        .array(
          z.strictObject({
            node: z.enum(nodeNames),
            exitCode: z.int().nullable(),
            printed: z.string().max(16_000)
          })
        )
        .max(3)
        .readonly()
    )
    .max(500)
    .readonly(),
  /** How many earlier versions the check had. Without it, none. */
  revision: z.int().min(1).optional(),
  /** It has passed, but not in its first try. */
  wasRepeated: z.literal(true).optional(),
  /** Whether all changes were undone. */
  undone: z.boolean(),
  /** The lab host's finding on why the experiment got no answer. */
  noAnswer: z.enum([...hostTroubles, 'cluster']).optional()
})

/** Most checks with witnesses, most witnesses of a kind at a check, and most lines of each. */
export const maxErrorEntries = 40

const line = z.string().max(2000)
const lines = z.array(line).max(maxErrorEntries)

const witnesses = z.strictObject({
  check: checkId,
  ownWords: z.array(z.strictObject({ node: z.enum(nodeNames), command: line, lines })).max(maxErrorEntries),
  differences: z
    .array(
      z
        .strictObject({
          from: z.enum(['others', 'earlier', 'start']),
          node: z.enum(nodeNames),
          place: line,
          here: lines,
          there: lines,
          since: moment.exactOptional()
        })
        .refine(({ from, since }) => from === 'others' || since !== undefined)
    )
    .max(maxErrorEntries)
})

/** The value of a variable that is no secret. */
export const drawnValue = z.union([z.number(), plainText(1000)])

const variableName = z.string().regex(/^[a-z][A-Za-z0-9]*$/)

const asked = z.strictObject({
  values: z.record(variableName, drawnValue),
  /** With the seed, a length gives the password. */
  passwordLengths: z.record(variableName, z.int().min(8).max(64)),
  /** Each check, question and drill, with its points at the hand-in. */
  items: z
    .array(
      z.strictObject({
        id: plainText(300),
        kind: z.enum(['check', 'question', 'drill', 'challenge']),
        task: plainText(300).optional(),
        points,
        possible: points,
        credit: points
      })
    )
    .max(2000)
})

/** Characters. An ordinary journal has a hundredth of it, but one that grew for thousands of checks may reach it. */
export const maxJournalLength = 4_000_000

export const submissionSchema = z.strictObject({
  version: z.literal(1),
  student: studentId,
  createdAt: moment,
  /** Version of the program. */
  quorate: plainText(40),
  /** With the digest of the course's files. */
  course: z.strictObject({ id, digest: hex(64) }),
  seed: plainText(200),
  lab: z.strictObject({
    id: hex(8),
    engine: z.enum(engineKinds),
    prefix: z.string().refine(isPrefix),
    createdAt: moment
  }),
  labs: z.array(id).max(100),
  /** The content of the journal's file. */
  journal: z.string().max(maxJournalLength),
  /** Unparsed output of the controllers, from which the grade is calculated. */
  looks: z.array(z.strictObject({ at: moment, sections: z.array(section).max(200), nodes: perNode(reply) })).max(10),
  experiments: z.array(experiment).max(200),
  /** Checks of facts that did not pass while the lab host had trouble. They have no verdict. */
  excuses: z
    .array(z.strictObject({ check: checkId, trouble: z.enum(hostTroubles) }))
    .max(1000)
    .readonly()
    .optional(),
  /** The recordings of the drills that count. */
  drills: z.array(drillRecordingSchema).max(100).optional(),
  /** Configuration files without secrets, for instructors to read. */
  files: perNode(z.array(z.strictObject({ path: z.string().max(4096), text: z.string().max(20_000) })).max(60)),
  /** The systems' error output and the differences that the learner saw at failed checks. */
  witnesses: z.array(witnesses).max(maxErrorEntries).optional(),
  /** The remarks on the labs whose checks passed, by the id of the lab. They are shown, and decide nothing. */
  secondLook: z.record(id, z.array(remarkSchema).max(maxErrorEntries).readonly()).optional(),
  /** It is used only where the instructor's course is not the learner's. Files of 0.7.0 and earlier lack it. */
  asked: asked.optional(),
  /** Results on the learner's side. They are compared, but do not count. */
  claimed: z.strictObject({
    points,
    possible: points,
    credit: points,
    outcomes: z.record(checkId, z.enum(outcomes)),
    facts: perNode(z.record(probe, z.unknown()))
  })
})

export type Submission = z.infer<typeof submissionSchema>
