import * as z from 'zod'
import { hostTroubles } from '../../check/experiment.ts'
import { outcomes } from '../../check/outcome.ts'
import { isPrefix, nodeNames } from '../../common/topology.ts'
import { askedValuesSchema } from '../../course/asked-values.ts'
import { drillRecordingSchema } from '../../drill/judge/recording.ts'
import { engineKinds } from '../../engine/engines.ts'
import {
  challengeEvidenceSchema,
  checkId,
  looksSchema,
  perNode,
  recordedExperimentsSchema
} from '../../lab/store/evidence.ts'
import { remarkSchema } from '../../lab/store/remarks.ts'
import { isGeneralId } from '../../probe/general/general.ts'
import { probeIds } from '../../probe/registry.ts'
import { plainText } from '../../text/plain-text.ts'

/**
 * The schema of a submission. All sizes are limited, and unknown keys are errors. Paths in it are only shown, never
 * written to (docs/decisions/013-submissions.md).
 */

export const studentId = plainText(100).regex(/^\S(?:.*\S)?$/u)

const moment = z.iso.datetime()
const hex = (digits: number) => z.string().regex(new RegExp(`^[0-9a-f]{${digits}}$`))
const id = z.string().regex(/^[a-z][a-z0-9-]{0,63}$/)
const points = z.number().min(0).max(1_000_000)
/** The id of a general probe has its whole command. */
const probe = z
  .string()
  .max(20_000)
  .refine((id) => isGeneralId(id) || probeIds.some((known) => known === id))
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

const asked = askedValuesSchema.extend({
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

/** In characters. A heavy term with 8,300 results has 4,200,000 of them. */
export const maxJournalLength = 50_000_000

/** Configuration files without secrets, for instructors to read. */
const files = perNode(z.array(z.strictObject({ path: z.string().max(4096), text: z.string().max(20_000) })).max(60))

const facts = perNode(z.record(probe, z.unknown()))

/** Most runs of challenges in one file. */
export const maxChallengeRuns = 60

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
  looks: looksSchema,
  /** The labs that were graded in other workspaces than that of `looks` and `files`. A lab that was never opened has no output. */
  workspaces: z
    .array(z.strictObject({ labs: z.array(id).max(100), looks: looksSchema, files, facts, asked: askedValuesSchema }))
    .max(100)
    .optional(),
  /** Of all workspaces. */
  experiments: recordedExperimentsSchema,
  challenges: z.array(challengeEvidenceSchema).max(maxChallengeRuns).optional(),
  /** Checks of facts that did not pass while the lab host had trouble. They have no verdict. */
  excuses: z
    .array(z.strictObject({ check: checkId, trouble: z.enum(hostTroubles) }))
    .max(1000)
    .readonly()
    .optional(),
  /** The recordings of the drills that count. */
  drills: z.array(drillRecordingSchema).max(100).optional(),
  files,
  /** The systems' error output and the differences that the learner saw at failed checks. */
  witnesses: z.array(witnesses).max(maxErrorEntries).optional(),
  /** The remarks on the labs whose checks passed, by the id of the lab. They are shown, and decide nothing. */
  secondLook: z.record(id, z.array(remarkSchema).max(maxErrorEntries).readonly()).optional(),
  /** The values and items count only if the instructor's course is not the learner's. A file may lack them, and no upgrade can know them. */
  asked: asked.optional(),
  /** Results on the learner's side. They are compared, but do not count. */
  claimed: z.strictObject({
    points,
    possible: points,
    credit: points,
    outcomes: z.record(checkId, z.enum(outcomes)),
    facts
  })
})

export type Submission = z.infer<typeof submissionSchema>

/** The submission once for each workspace, with only the labs and the output of that workspace. */
export const splitByWorkspace = (submission: Submission): readonly Submission[] => {
  const { labs, workspaces = [], claimed, asked } = submission
  const others = workspaces.map(({ facts, ...own }, index) => ({
    ...submission,
    ...own,
    // Each lab is judged once, whatever the file says.
    labs: own.labs.filter(
      (lab) => labs.includes(lab) && workspaces.findIndex((one) => one.labs.includes(lab)) === index
    ),
    asked: { items: [], ...asked, ...own.asked },
    claimed: { ...claimed, facts }
  }))
  return [{ ...submission, labs: labs.filter((lab) => !others.some((other) => other.labs.includes(lab))) }, ...others]
}
