import * as z from 'zod'
import { locales } from '../i18n/locales.ts'
import { releases } from '../release.ts'
import { nodeNames } from '../topology.ts'
import { isTimeZone, parseMoment } from './moment.ts'
import type { Form } from './problem.ts'

/**
 * The schemas of a course's YAML files: `course.yaml`, `commands.yaml`, `NN-<id>/lab.yaml` and
 * `diagnoses/<system>.yaml`. Unknown keys are errors.
 *
 * The descriptions are for authors. Editors show them through the JSON Schemas in `docs/schemas`, which `npm test --
 * test/course/json-schema.test.ts --project unit -u` generates from this file. A schema with an `id` appears there
 * once; it has no description of its own, which would hide those of the keys that use it.
 *
 * Some schemas name a form, which stands for an error message in the catalogues (`forms`) that is clearer than zod's.
 */

const form = (name: Form): Form => name

export const id = z
  .string()
  .regex(/^[a-z][a-z0-9]*(?:-[a-z0-9]+)*$/, form('identifier'))
  .meta({ id: 'id' })

const inEachLanguage = z
  .strictObject({ en: z.string().trim().min(1), 'zh-CN': z.string().trim().min(1) })
  .meta({ id: 'text' })

/** A plain string is shown in every language. */
export const text = z.preprocess(
  (written) => (typeof written === 'string' ? { en: written, 'zh-CN': written } : written),
  inEachLanguage
)

const packageName = z.string().regex(/^[a-z0-9][a-z0-9+.-]+$/, form('package-name'))

const nodeName = z.enum(nodeNames)

/** A duration such as `30s` or `2m`, in milliseconds. */
export const duration = z
  .string()
  .regex(/^\d+(?:ms|s|m)$/, form('duration'))
  .transform((value) => {
    const unit = { ms: 1, s: 1000, m: 60_000 }
    const amount = Number.parseInt(value, 10)
    return amount * unit[value.replace(/^\d+/, '') as keyof typeof unit]
  })
  .meta({ id: 'duration' })

const literal = z.union([z.string(), z.number(), z.boolean()])
export type Literal = z.infer<typeof literal>

/** A number, or a variable with a number: `{{memcachedMemory}}`. */
const bound = z.union([z.number(), z.string().regex(/^\{\{[a-z][A-Za-z0-9]*\}\}$/, form('placeholder'))])

/**
 * One matcher over one fact. A literal means equality (a list of literals: an equal list); the others are objects with
 * one key:
 * - `gte`, `lte`: numbers
 * - `oneOf`: equal to one of the literals
 * - `matches`: a regular expression found in a text
 * - `includes`: the literal is in the list, or the text contains it
 * - `not`: the matcher in it does not hold
 * - `same: true`: equal on all nodes of the check; `distinct: true`: different on each of them
 *
 * In a course, a bound may be a variable; `fillMatcher` replaces it with the learner's number.
 */
export type Matcher<Bound = number> =
  | Literal
  | readonly Literal[]
  | { readonly gte: Bound }
  | { readonly lte: Bound }
  | { readonly oneOf: readonly Literal[] }
  | { readonly matches: string }
  | { readonly includes: Literal }
  | { readonly not: Matcher<Bound> }
  | { readonly same: true }
  | { readonly distinct: true }

export type WrittenMatcher = Matcher<number | string>

const matcher: z.ZodType<WrittenMatcher> = z
  .lazy(() =>
    z.union(
      [
        literal,
        z.array(literal),
        z.strictObject({ gte: bound.describe('At least this number') }),
        z.strictObject({ lte: bound.describe('At most this number') }),
        z.strictObject({ oneOf: z.array(literal).min(1).describe('One of these values') }),
        z.strictObject({ matches: z.string().min(1).describe('A regular expression that is found in the text') }),
        z.strictObject({ includes: literal.describe('In the list, or contained in the text') }),
        z.strictObject({ not: matcher }),
        z.strictObject({ same: z.literal(true).describe('Equal on all controllers of the check') }),
        z.strictObject({ distinct: z.literal(true).describe('Different on each controller of the check') })
      ],
      form('matcher')
    )
  )
  .meta({ id: 'matcher' })

/** Facts by `<probe>.<key>`, each with its matcher. An empty expectation would always hold. */
const expectation = z
  .record(z.string(), matcher)
  .refine((value) => Object.keys(value).length > 0, form('expectation'))
  .meta({ id: 'expectation' })

/** The keys of both kinds of checks. */
const common = {
  id: id.describe('The name of the check within the lab, such as listens-on-vip'),
  task: id.describe('The task that this check belongs to'),
  title: text.describe('The claim that is checked, as a statement'),
  why: text.describe('Why it matters; shown when the check fails'),
  needs: z.array(id).default([]).describe('Checks of this lab that must pass before this one is run'),
  points: z.int().min(0)
}

/** A check of facts, which changes nothing. */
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
  run: z
    .string()
    .trim()
    .min(1)
    .max(16_000)
    .optional()
    .describe(
      'A bash script that only reads. Its results are the facts run.exitCode, run.output, run.lines and run.number'
    ),
  finds: text
    .optional()
    .describe('What the script of `run` finds, such as "the newest backup". Reports call its result so'),
  expect: expectation.describe('Facts, each with the value that it must have; all must hold'),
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
  within: duration
    .optional()
    .describe(
      'How long the system may take after its last change, such as 30s. Grading waits that long before the check fails'
    )
})

/** The name of a shell variable with output of an earlier step. */
const keptName = z.string().regex(/^[a-z][A-Za-z0-9]*$/, form('variable-name'))

/** The accounts and ports that the client of drills and experiments uses. */
export const clientSchema = <Port extends z.ZodType>(port: Port) => {
  const account = { user: z.string(), password: z.string() }
  return z.strictObject({
    database: z.strictObject({ ...account, port, name: z.string() }),
    broker: z.strictObject({ ...account, port }),
    api: z.strictObject({ port, path: z.string() }),
    identity: z.strictObject({ ...account, port, project: z.string() })
  })
}

/**
 * One step of an experiment. Its script ends with 0 for success, with 3, 126 or 127 (no such command) where it could
 * not look, or with another code for a failure, whose reason is the last printed line.
 */
export const step = z.strictObject({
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
  run: z
    .string()
    .trim()
    .min(1)
    .describe('A bash script, run as root. Exit code 0: success; 3: it could not look; any other: failure'),
  client: z
    .union([z.literal('stop'), clientSchema(bound).partial()])
    .optional()
    .describe(
      'Before the script, start a client that uses these services. `stop` ends it, and sets $outage, $lost and $errors'
    ),
  within: duration.optional().describe('Repeat the script until it succeeds, for this long, such as 30s'),
  keep: keptName
    .optional()
    .describe('Keep the last line that it prints under this name: later steps have it as a shell variable'),
  undo: z
    .string()
    .trim()
    .min(1)
    .optional()
    .describe('A bash script that undoes the step. It may run more than once, and also if the step did nothing')
})

/** A check by an experiment, which disturbs the cluster and restores it. */
const behaviourCheck = z.strictObject({
  ...common,
  tier: z.literal('behaviour').describe('An experiment, which disturbs the cluster and restores it'),
  experiment: z.array(step).min(1).describe('The steps, one after another')
})

const check = z.discriminatedUnion('tier', [factCheck, behaviourCheck], form('tier'))

const hintLadder = z.array(text).max(3).default([])

const task = z.strictObject({
  id: id.describe('Marks the section of the lesson (## Heading {#id}) and names the script of the solution (01-id.sh)'),
  title: text,
  rebuilds: nodeName
    .optional()
    .describe('The controller that the learner rebuilds in this task. The solution does that before its script'),
  hints: hintLadder.describe('Three hints: what the task is about; where to look; the idea of the solution')
})

const choice = z.strictObject({
  text,
  correct: z.boolean().default(false),
  explain: text.describe('Why this choice is right, or which misconception makes it look right')
})

const choices = z
  .array(choice)
  .min(2)
  .refine((all) => all.some((one) => one.correct), form('correct-choice'))

/** The keys of both kinds of questions. */
const commonToQuestions = {
  id,
  task: id.optional().describe('The task that this question belongs to: it is asked after that section of the lesson'),
  question: text,
  points: z.int().min(0)
}

/** A question with choices, or one whose answer is a number (computed from the learner's own variables). */
const question = z.discriminatedUnion(
  'kind',
  [
    z.strictObject({ ...commonToQuestions, kind: z.literal('choice'), choices }),
    z.strictObject({
      ...commonToQuestions,
      kind: z.literal('number'),
      answer: z
        .union([z.number(), z.string()])
        .describe('A number, or a formula over variables of the course such as 3 * memcachedMemory'),
      tolerance: z.number().min(0).default(0).describe('How far off an answer may be'),
      explain: text.describe('How the answer is worked out'),
      misconceptions: z
        .array(z.strictObject({ answer: z.union([z.number(), z.string()]), explain: text }))
        .default([])
        .describe('Wrong answers that come from a known misconception, each with its explanation')
    })
  ],
  form('question-kind')
)

/** A wrong setup. `mistakes/<name>.sh` makes it on the solved lab, on the controllers of `on`. */
const mistake = z.strictObject({
  name: id.describe('Its script is mistakes/<name>.sh, run after the reference solution'),
  on: z.array(nodeName).min(1).describe('The controllers that the script runs on'),
  fails: z.array(id).min(1).describe('The checks that must fail, and no others but those that need them'),
  diagnosis: z.string().optional().describe('The diagnosis that must be shown first; none where only experiments fail'),
  shows: z
    .string()
    .trim()
    .min(1)
    .optional()
    .describe(
      'Where no diagnosis fits: a text that must show in the own words of the system, or in a difference between controllers'
    ),
  release: z.literal(releases).optional().describe('Only on this release of Debian can the mistake be made'),
  dependsOnRelease: z
    .literal(true)
    .optional()
    .describe('Facts or diagnosis depend on the versions of a release: `quorate verify --short` proves it, too'),
  alone: z
    .literal(true)
    .optional()
    .describe('Prove it apart from other mistakes, because it would be shown as their cause'),
  undo: z
    .union([z.string().trim().min(1), z.literal(false)])
    .optional()
    .describe('A bash script that undoes changes outside of files and services; false: only a rollback undoes them')
})

const route = z.strictObject({
  name: id.describe('Its scripts, routes/<name>/NN-<task>.sh, replace those of the solution for the tasks that it has'),
  title: text
})

/** `labs/NN-<id>/lab.yaml` */
export const labSchema = z.strictObject({
  id: id.describe('As in the name of the folder, NN-<id>'),
  title: text,
  summary: text.describe('One or two sentences for the list of labs'),
  minutes: z.int().min(1).describe('How long a learner takes'),
  needs: z.array(id).default([]).describe('Earlier labs whose setup this one builds on'),
  standalone: z
    .literal(true)
    .optional()
    .describe('The lab starts on untouched controllers, with only the reference solutions of the labs that it needs'),
  defects: z
    .strictObject({
      seed: z.string().describe('Decides which are drawn. With a variable in it, learners get different defects'),
      groups: z.array(z.array(id).min(1)).min(1).describe('Names of mistakes. One of each group is drawn')
    })
    .optional()
    .describe('Mistakes that are made at the start, for the learner to repair. Such a lab is always standalone'),
  needsExperiments: z
    .literal(true)
    .optional()
    .describe('The lab is passed only after each of its experiments has passed, too'),
  packages: z
    .array(packageName)
    .default([])
    .describe('Debian packages beyond the archive of the controllers. They are fetched when the lab is opened'),
  tools: z
    .array(packageName)
    .optional()
    .describe('Packages that the solution uses, but that no check asks for. `solve` installs them first'),
  room: z
    .strictObject({ memory: z.int().min(0), disk: z.int().min(0) })
    .optional()
    .describe('The MB that each controller must have free for these packages and their services'),
  points: z.int().min(0).describe('The sum of the points of all checks and questions'),
  tasks: z.array(task).min(1).describe('The steps of the lab; each has a section in the lesson'),
  checks: z
    .array(check)
    .default([])
    .describe('The claims that are checked on the controllers. A lab without any consists of questions alone'),
  quiz: z.array(question).default([]).describe('Questions about the lesson'),
  mistakes: z
    .array(mistake)
    .default([])
    .describe('Wrong setups that the checks must catch; `quorate verify` proves it. Each check needs one'),
  routes: z.array(route).default([]).describe('Other right ways to do the tasks, which the checks must accept')
})

/** A value that differs per learner, drawn from the seed. */
const variable = z.discriminatedUnion(
  'kind',
  [
    z
      .strictObject({ kind: z.literal('integer'), min: z.int(), max: z.int(), step: z.int().min(1).default(1) })
      .refine((range) => range.min <= range.max && range.max - range.min < 2 ** 32, form('integer-range')),
    z.strictObject({
      kind: z.literal('choice'),
      of: z
        .union([z.array(z.string()).min(2), z.array(z.number()).min(2)], form('choices'))
        .describe('Texts, or numbers that formulas can calculate with')
    }),
    z.strictObject({
      kind: z.literal('password').describe('Letters and digits that are safe in shells, URLs and configuration files'),
      length: z.int().min(8).max(64).default(16)
    }),
    z.strictObject({
      kind: z.literal('mysql-hash').describe('The first six digits of the hash that MariaDB keeps of a password'),
      of: z.string().describe('The name of a variable of the kind `password`')
    })
  ],
  form('variable-kind')
)

const moment = z
  .string(form('moment'))
  .refine((typed) => parseMoment(typed) !== undefined, form('moment'))
  .describe('A date with the year first, such as 2026-03-01, 2026-03-01 14:30 or 2026-03-01T14:30:00+01:00')

const scheduledExam = z
  .strictObject({
    id: id.describe('Names the exam in commands, and its column in gradebooks'),
    title: text.optional(),
    labs: z.array(id).default([]).describe('The labs to do in it. Labs that they need are solved at its start'),
    drills: z
      .array(id)
      .optional()
      .describe('The drills to do in it, each with its first run. Their labs are solved, too'),
    opens: moment,
    closes: moment,
    minutes: z.int().min(1).describe('The time of each learner from their start, at most until the exam closes'),
    taught: z.boolean().default(true).describe('false: these labs exist only in this exam, and are no homework'),
    withheld: z.literal(true).optional().describe('Quorate sets this in the copy for desks that has no right answers')
  })
  .refine(({ labs, drills = [] }) => labs.length + drills.length > 0, form('exam'))

const percent = z.number().min(0).max(100)

const grading = z
  .strictObject({
    timeZone: z
      .string()
      .refine(isTimeZone, form('time-zone'))
      .optional()
      .describe('For dates without an offset from UTC, such as Europe/Berlin; by default that of the machine'),
    opens: z.record(id, moment).optional().describe('Labs that cannot be opened before a date'),
    exams: z
      .array(scheduledExam)
      .optional()
      .describe('Exams at set times, each with a grade of its own beside the labs'),
    hintCost: percent
      .default(0)
      .describe("The cost of each hint taken, in percent of the points of its task's checks and questions"),
    drillPoints: z.int().min(0).optional().describe('The points of each drill in a grade; 10 by default'),
    late: z
      .strictObject({
        due: moment,
        labs: z.record(id, moment).default({}).describe('Labs that are due at another time'),
        perDay: percent.describe('The deduction for each day that has begun after the deadline, in percent'),
        most: percent.default(100).describe('The largest deduction, in percent')
      })
      .optional()
      .describe('Points reached after the deadline count less'),
    exam: z
      .strictObject({
        labs: z.array(id).default([]).describe('The labs that count; they give no hints and no solutions'),
        drills: z.array(id).optional().describe('The drills that count, each with its first run'),
        minutes: z.int().min(1).describe('The time from opening the first of them')
      })
      .refine(({ labs, drills = [] }) => labs.length + drills.length > 0, form('exam'))
      .optional()
      .describe('An exam: only these labs and drills count, and only points reached in time')
  })
  .refine(({ exam, exams }) => exam === undefined || exams === undefined, form('one-kind-of-exam'))

/** `labs/course.yaml` */
export const courseSchema = z.strictObject({
  id,
  title: text,
  languages: z
    .array(z.enum(locales))
    .min(1)
    .optional()
    .describe('The languages that the course is written in; both by default. With one, texts are plain strings'),
  labs: z.array(id).min(1).describe('The labs in their order, by id; each has a folder NN-<id>'),
  ungraded: z
    .array(id)
    .optional()
    .describe('Labs that learners can do, but that count only in an exam that names them'),
  drills: z.array(id).optional().describe('The drills in their order, by id; each has a folder drills/<id>'),
  release: z
    .literal(releases)
    .optional()
    .describe('The release of Debian that the controllers of new labs run: 12 or 13 (default)'),
  grading: grading.optional().describe('How points become a grade. Without it, every point counts in full'),
  variables: z
    .record(z.string().regex(/^[a-z][A-Za-z0-9]*$/, form('variable-name')), variable)
    .default({})
    .describe('Values that differ per learner. Texts, checks and scripts have them as {{name}}')
})

/** `labs/commands.yaml`: the commands that lessons may run on controllers, by Debian package. */
export const commandsSchema = z.record(
  packageName,
  /** Names, or absolute paths of commands outside of the search path. */
  z.array(z.string().regex(/^(?:\/[\w.+-]+)+$|^[\w.+-]+$/, form('command-name'))).min(1)
)

const diagnosis = z.strictObject({
  code: z
    .string()
    .regex(/^[a-z][a-z0-9-]*\.[a-z0-9-]+$/, form('diagnosis-code'))
    .describe('System and name, such as memcached.loopback-only'),
  on: z
    .enum(['any', 'each', 'cluster', 'anywhere', 'several'])
    .default('any')
    .describe(
      'The facts hold on a controller where the check fails (default), on each, compared over all (cluster), on any controller (anywhere), or on at least two (several)'
    ),
  when: expectation.describe('The facts that prove this cause'),
  explains: z
    .array(z.string())
    .default([])
    .describe('Further facts that this cause spoils. It is shown only where one of them failed, or one of `when`'),
  message: text.describe(
    'The fault and its reason. {{node}} is the controller, {{memcached.port}} the value of a fact'
  ),
  run: z
    .string()
    .min(1)
    .optional()
    .describe(
      'A read-only script that runs only if `when` holds. The cause is shown where it prints something, followed by that output'
    ),
  look: z.string().optional().describe('A command that shows more, not the fix'),
  fallback: z
    .boolean()
    .optional()
    .describe('It names a symptom only, and gives way to other causes and to what the system itself says'),
  unspecific: z
    .boolean()
    .optional()
    .describe(
      'It lists possible causes or names a consequence, and is shown after error lines, differences and the lines in effect'
    ),
  rank: z.int().default(0).describe('Of several matching causes, the one with the highest rank is shown first')
})

/** `labs/diagnoses/<system>.yaml` */
export const diagnosesSchema = z.array(diagnosis)

export type CourseFile = z.infer<typeof courseSchema>
export type Grading = z.infer<typeof grading>
export type ScheduledExam = z.infer<typeof scheduledExam>
export type LabFile = z.infer<typeof labSchema>
export type CheckDefinition = z.infer<typeof check>
export type FactCheck = z.infer<typeof factCheck>
export type BehaviourCheck = z.infer<typeof behaviourCheck>
export type ExperimentStep = z.infer<typeof step>
export type ExperimentClient = Exclude<ExperimentStep['client'], 'stop' | undefined>
export type TaskDefinition = z.infer<typeof task>
export type Question = z.infer<typeof question>
export type MistakeDefinition = z.infer<typeof mistake>
export type VariableDefinition = z.infer<typeof variable>
export type DiagnosisDefinition = z.infer<typeof diagnosis>
export type Expectation = FactCheck['expect']
