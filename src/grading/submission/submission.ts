import * as z from 'zod'
import { plainTextSchema } from '../../base/text/plain-text.ts'
import { isPrefix, nodeNames } from '../../base/topology.ts'
import { drillRecordingSchema } from '../../checks/drills/recording.ts'
import { hostTroubles } from '../../checks/judge/experiment.ts'
import { outcomes } from '../../checks/judge/outcome.ts'
import { askedValuesSchema } from '../../course/asked-values.ts'
import { engineKinds } from '../../engines/engines.ts'
import { isGeneralId } from '../../probes/general/general.ts'
import { probeIds } from '../../probes/registry.ts'
import {
  challengeEvidenceSchema,
  checkId,
  looksSchema,
  perNode,
  recordedExperimentsSchema
} from '../../progress/store/evidence.ts'
import { remarkSchema } from '../../progress/store/remarks.ts'

/**
 * In the schema of a submission, all sizes are limited, and unknown keys are errors. Its paths are only shown, never
 * written to (docs/decisions/013-submissions.md).
 */

export const studentId = plainTextSchema(100).regex(/^\S(?:.*\S)?$/u)

const moment = z.iso.datetime()
const hex = (digits: number) => z.string().regex(new RegExp(`^[0-9a-f]{${digits}}$`))
const id = z.string().regex(/^[a-z][a-z0-9-]{0,63}$/)
const points = z.number().min(0).max(1_000_000)
/** The limit is high because the id of a general probe contains its whole command. */
const probe = z
  .string()
  .max(20_000)
  .refine((id) => isGeneralId(id) || probeIds.some((known) => known === id))
/** This limit applies to the checks in `witnesses`, to the entries of one kind at a check, and to their lines. */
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
  /** The list has each check, question and drill, with its points at the hand-in. */
  items: z
    .array(
      z.strictObject({
        id: plainTextSchema(300),
        kind: z.enum(['check', 'question', 'drill', 'challenge']),
        task: plainTextSchema(300).optional(),
        points,
        possible: points,
        credit: points
      })
    )
    .max(2000)
})

/** The limit is in characters. A busy term with 8,300 results needs 4,200,000 characters. */
export const maxJournalLength = 50_000_000

/** Instructors can read these configuration files, from which the secrets are removed. */
const files = perNode(z.array(z.strictObject({ path: z.string().max(4096), text: z.string().max(20_000) })).max(60))

const facts = perNode(z.record(probe, z.unknown()))

export const maxChallengeRuns = 60

export const submissionSchema = z.strictObject({
  version: z.literal(1),
  student: studentId,
  createdAt: moment,
  /** This key has the version of the program. */
  quorate: plainTextSchema(40),
  /** The digest covers the files of the course. */
  course: z.strictObject({ id, digest: hex(64) }),
  seed: plainTextSchema(200),
  lab: z.strictObject({
    id: hex(8),
    engine: z.enum(engineKinds),
    prefix: z.string().refine(isPrefix),
    createdAt: moment
  }),
  /** The list has the ids of the parts that are handed in, or the names of their groups. */
  labs: z.array(z.string().regex(/^[a-z][a-z0-9.-]{0,79}$/)).max(300),
  /** This key has the text of the journal's file. */
  journal: z.string().max(maxJournalLength),
  /** The grade is calculated from this unparsed output of the controllers. */
  looks: looksSchema,
  /** These workspaces were graded besides the workspace of `looks` and `files`. An unopened lab has no output. */
  workspaces: z
    .array(z.strictObject({ labs: z.array(id).max(100), looks: looksSchema, files, facts, asked: askedValuesSchema }))
    .max(100)
    .optional(),
  /** The list covers all workspaces. */
  experiments: recordedExperimentsSchema,
  challenges: z.array(challengeEvidenceSchema).max(maxChallengeRuns).optional(),
  /** These checks of facts did not pass while the lab host had trouble, so they have no verdict. */
  excuses: z
    .array(z.strictObject({ check: checkId, trouble: z.enum(hostTroubles) }))
    .max(1000)
    .readonly()
    .optional(),
  /** Only the runs that count have a recording here. */
  drills: z.array(drillRecordingSchema).max(100).optional(),
  files,
  /** The learner saw this error output and these differences at failed checks. */
  witnesses: z.array(witnesses).max(maxErrorEntries).optional(),
  /** These remarks on passed labs are shown, and decide nothing. The key is the id of the lab. */
  secondLook: z.record(id, z.array(remarkSchema).max(maxErrorEntries).readonly()).optional(),
  /** This key counts only if the learner had another course. Old files lack the key, and no upgrade can add it. */
  asked: asked.optional(),
  /** The learner's program computed these results. They are compared with the evidence, but do not count. */
  claimed: z.strictObject({
    points,
    possible: points,
    credit: points,
    outcomes: z.record(checkId, z.enum(outcomes)),
    facts
  })
})

export type Submission = z.infer<typeof submissionSchema>

/** Gives the checks, questions and drills of a submission other ids, and drops each item that gets no id. */
export const mapItemIds = (
  submission: Submission,
  toId: (id: string, kind: NonNullable<Submission['asked']>['items'][number]['kind']) => string | undefined
): Submission => {
  const { experiments, witnesses, excuses, claimed, asked } = submission
  const withCheckId = <T extends { readonly check: string }>(entry: T): T | [] => {
    const check = toId(entry.check, 'check')
    return check === undefined ? [] : { ...entry, check }
  }
  const outcomes = Object.entries(claimed.outcomes).flatMap(([check, outcome]) => withCheckId({ check, outcome }))
  const items = asked?.items.flatMap((item) => {
    const id = toId(item.id, item.kind)
    return id === undefined ? [] : { ...item, id }
  })
  return {
    ...submission,
    experiments: experiments.flatMap(withCheckId),
    witnesses: witnesses?.flatMap(withCheckId),
    excuses: excuses?.flatMap(withCheckId),
    claimed: { ...claimed, outcomes: Object.fromEntries(outcomes.map(({ check, outcome }) => [check, outcome])) },
    asked: asked && items && { ...asked, items }
  }
}

/** Returns one submission for each workspace, with only the labs and the output of that workspace. */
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
