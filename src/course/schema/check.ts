import * as z from 'zod'
import { hostServices } from '../../base/topology.ts'
import type { LocalizedText } from '../../i18n/messages.ts'
import { bound, expectation } from './matcher.ts'
import { duration, form, id, nodeName, quorateVersion, script, text } from './values.ts'

/** Both kinds of checks have these keys. */
const common = {
  id: id.describe('The name of the check within the lab, such as listens-on-vip'),
  task: id.describe('The task that this check belongs to'),
  title: text.describe('The claim that is checked, as a statement'),
  why: text.describe('Why it matters; shown when the check fails'),
  needs: z.array(id).default([]).describe('Checks of this lab that must pass before this one is run'),
  uses: z
    .array(z.enum(hostServices))
    .optional()
    .describe('Services of the lab host that it needs. While one is out of order, a grade gives the check no verdict'),
  promises: z
    .array(id)
    .optional()
    .describe(
      'Promises of experiments/promises.yaml. Once this check has passed, the faults of other checks test them, too'
    ),
  points: z.int().min(0)
}

/** A check of facts changes nothing. */
const factCheck = z.strictObject({
  ...common,
  on: z
    .union([z.enum(['each', 'any', 'exactly-one', 'cluster']), z.array(nodeName).min(1)], form('scope'))
    .default('each')
    .describe(
      'Where it must hold: each controller (default), any, exactly-one, a list; cluster compares over all three'
    ),
  tier: z
    .enum(['foundation', 'service', 'cluster'])
    .describe('The level that it is about: the machine and its packages, one service, or the services together'),
  run: script
    .max(16_000)
    .optional()
    .describe(
      'A bash script that only reads. Its results are the facts run.exitCode, run.output, run.lines and run.number. Exit code 124: no answer'
    ),
  finds: text
    .optional()
    .describe('What the script of `run` finds, such as "the newest backup". Reports call its result so'),
  expect: expectation.describe('Facts, each with the value that it must have; all must hold'),
  orExpect: expectation.optional().describe('Another right result: the check also passes where all these facts hold'),
  notBegun: expectation
    .optional()
    .describe(
      'While this holds on every controller of the check, the learner has not begun: it is not-yet, not failed'
    ),
  underWay: expectation
    .optional()
    .describe(
      'While this holds where the check fails, the system gets there by itself: not-yet, until `within` is over'
    ),
  failsAtOnce: expectation
    .optional()
    .describe('While this holds where the check fails, it is failed, even if it would be blocked or not-yet'),
  within: duration
    .optional()
    .describe(
      'How long the system may take after its last change, such as 30s. Grading waits that long before the check fails'
    ),
  earlier: z
    .array(
      z.strictObject({
        before: quorateVersion
          .optional()
          .describe(
            'The version of Quorate that replaced it. Older submissions are judged by no later version of the check'
          ),
        needs: z.array(id).optional(),
        run: script.optional(),
        expect: expectation
      })
    )
    .optional()
    .describe('Earlier versions of the check, the oldest first. They judge the submissions that were made with them')
})

/** A kept name is the name of a shell variable with the output of an earlier step. */
const keptName = z.string().regex(/^[a-z][A-Za-z0-9]*$/, form('variable-name'))

/** Builds the schema of the accounts and ports that the client of drills and experiments uses. */
export const makeClientSchema = <Port extends z.ZodType>(port: Port) => {
  const account = { user: z.string(), password: z.string() }
  return z.strictObject({
    database: z.strictObject({ ...account, port, name: z.string() }),
    broker: z.strictObject({ ...account, port }),
    api: z.strictObject({ port, path: z.string() }),
    identity: z.strictObject({ ...account, port, project: z.string() })
  })
}

/**
 * The script of an experiment's step ends with 0 for success, with 124 for no answer, and with 3, 126 or 127 (no such
 * command) if it could not look. Any other code is a failure, whose reason is the last printed line.
 */
export const step = z.strictObject({
  id: id.optional().describe('Names the step in `earlier` and in stored durations. Without it, its number does'),
  says: text.describe('The outcome that is expected, as a statement; shown while the step runs and when it fails'),
  on: z
    .union(
      [
        z.literal('each'),
        z.array(nodeName).min(1),
        z.strictObject({ kept: keptName }),
        z.strictObject({ others: keptName })
      ],
      form('step-scope')
    )
    .default('each')
    .describe('each controller (default), a list, the one whose name was kept ({ kept: NAME }), or { others: NAME }'),
  run: script.describe(
    'A bash script, run as root. Exit code 0: success; 124: no answer; 3: it could not look; any other: failure'
  ),
  client: z
    .union([z.literal('stop'), makeClientSchema(bound).partial()])
    .optional()
    .describe(
      'Before the script, start a client that uses these services. `stop` ends it, and sets $outage, $lost and $errors'
    ),
  within: duration.optional().describe('Repeat the script until it succeeds, for this long, such as 30s'),
  keep: keptName
    .optional()
    .describe('Keep the last line that it prints under this name: later steps have it as a shell variable'),
  keepEach: keptName
    .optional()
    .describe('Like `keep`, but it keeps the last lines of all controllers, joined by spaces'),
  internal: z.boolean().optional().describe('It only prepares other steps, and is shown only with --verbose'),
  final: z
    .string()
    .min(1)
    .optional()
    .describe('Words in the output of a failure that prove harm, such as lost data. A grade then gives no second try'),
  units: z
    .array(z.string())
    .optional()
    .describe('It stops waiting when one of these units has failed for good. By default, those that its script names'),
  onlyWaits: z
    .boolean()
    .optional()
    .describe(
      'For a last step: the others are undone before it, and a grade begins the next experiment of the lab meanwhile'
    ),
  undo: script
    .optional()
    .describe('A bash script that undoes the step. It may run more than once, and also if the step did nothing')
})

/** An experiment disturbs the cluster and restores it. */
const experimentCheck = z.strictObject({
  ...common,
  tier: z.literal('experiment').describe('An experiment, which disturbs the cluster and restores it'),
  experiment: z.array(step).default([]).describe('The steps, one after another'),
  disturbs: z
    .array(id)
    .optional()
    .describe('The labs whose services its own steps disturb. With it, a grade tests unaffected labs at the same time'),
  runsAfter: z
    .array(z.string())
    .optional()
    .describe('Experiments of labs that its lab builds on, as LAB.CHECK. A grade runs them before this one'),
  use: z.array(id).optional().describe('Sequences of experiments/sequences.yaml. They run after the steps'),
  faults: z
    .array(
      z.strictObject({
        fault: id.describe('A fault of experiments/faults.yaml'),
        victim: id.describe('The sequence that chooses the controller, and keeps its name as `victim`')
      })
    )
    .optional()
    .describe('They run last, one after another. The promises are tested during and after each'),
  sharesRound: z
    .boolean()
    .optional()
    .describe('Its own steps are undone before its faults. In a grade, it then shares the faults with other labs'),
  earlier: z
    .array(
      z.union([
        z.strictObject({ steps: z.int().min(1).describe('How many steps the experiment had') }),
        z.strictObject({
          without: z
            .array(z.union([z.int().min(1), z.string()]))
            .describe(
              "The names or numbers of today's steps that it lacked, or the names of whole sequences and faults"
            )
        })
      ])
    )
    .optional()
    .describe('Earlier versions of the check, the oldest first. They judge the submissions that were made with them')
})

export const check = z.discriminatedUnion('tier', [factCheck, experimentCheck], form('tier'))

/** The phase says where a step stands between the injection of a fault and the recovery. */
export type Phase = 'fault' | 'during' | 'repair' | 'after'

/** `expandExperiments` adds the keys that authors cannot write. */
export type ExperimentStep = z.infer<typeof step> & {
  /** The name says where the step is written, such as `3`, `new-key/1` or `quick-reboot/first/inject/shut-down`. */
  readonly name?: string
  /** The step belongs to the faults at the end of its check. Checks with the same round can share these faults. */
  readonly round?: string
  /** In a shared round, the steps with the same value run only once. */
  readonly sharedAs?: string
  /** The step comes from the folder `experiments`. */
  readonly isShared?: boolean
  readonly phase?: Phase
  /** The step tests a promise of another check, and runs only after that check has passed. */
  readonly waitsFor?: { readonly check: string; readonly promise: LocalizedText }
}
export type FactCheck = z.infer<typeof factCheck>
export type ExperimentCheck = Omit<z.infer<typeof experimentCheck>, 'experiment'> & { experiment: ExperimentStep[] }
export type CheckDefinition = FactCheck | ExperimentCheck
export type ExperimentClient = Exclude<ExperimentStep['client'], 'stop' | undefined>
