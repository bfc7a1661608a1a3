import * as z from 'zod'
import { releases } from '../../base/release.ts'
import { locales } from '../../i18n/locales.ts'
import { parseChallengeName } from '../challenge/kinds.ts'
import { isTimeZone, parseMoment } from '../grading/moment.ts'
import { form, id, packageName, quorateVersion, text } from './values.ts'

/** A variable is a value that differs per learner, and is drawn from the seed. */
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

/** A challenge has a dot in its name. */
const partName = z.string().regex(/^[a-z][a-z0-9]*(?:[-.][a-z0-9]+)*$/, form('part'))

const exam = z
  .strictObject({
    id: id.describe('Names the exam in commands, and its column in gradebooks'),
    title: text.optional(),
    labs: z.array(id).default([]).describe('The labs to do in it. Labs that they need are solved at its start'),
    challenges: z
      .array(partName)
      .optional()
      .describe('Challenges without lesson, questions and causes: LAB.build or LAB.repair. LAB alone means its build'),
    drills: z
      .array(id)
      .optional()
      .describe('The drills to do in it, each with its first run. Their labs are solved, too'),
    opens: moment,
    closes: moment,
    minutes: z.int().min(1).describe('The time of each learner from their start, at most until the exam closes'),
    taught: z.boolean().default(true).describe('false: these labs exist only in this exam, and are no homework')
  })
  // A challenge is a lab of the exam in all other respects.
  .overwrite((written) => ({
    ...written,
    labs: [...new Set([...written.labs, ...(written.challenges ?? []).map((name) => parseChallengeName(name).lab)])]
  }))
  .refine(({ labs, drills = [] }) => labs.length + drills.length > 0, form('exam'))

const percent = z.number().min(0).max(100)

const grading = z.strictObject({
  timeZone: z
    .string()
    .refine(isTimeZone, form('time-zone'))
    .optional()
    .describe('For dates without an offset from UTC, such as Europe/Berlin. Such dates are not graded without it'),
  opens: z.record(partName, moment).optional().describe('Parts that cannot be opened before a date'),
  exams: z.array(exam).optional().describe('Exams at set times, each with a column of its own beside the labs'),
  hintCost: percent
    .default(0)
    .describe("The cost of each hint taken, in percent of the points of its task's checks and questions"),
  counts: z
    .enum(['newest', 'best'])
    .optional()
    .describe('Which of several results of a student in one part counts; the best by default'),
  minVersion: quorateVersion
    .optional()
    .describe('The lowest version of Quorate for submissions, such as 0.6.0. The grade of an older file is withheld'),
  points: z
    .record(z.string(), z.int().min(0).max(1000))
    .optional()
    .describe('Other points for checks and questions, by LAB.NAME; 0 drops one from the grade'),
  // Quarters of whole points add up without rounding.
  weights: z
    .record(partName, z.number(form('weight')).min(0).max(100).multipleOf(0.25, form('weight')))
    .optional()
    .describe('A factor for all points of a part, in steps of 0.25'),
  drillPoints: z.int().min(0).optional().describe('The points of each drill in a grade; 10 by default'),
  challenges: z
    .strictObject({
      points: z
        .record(z.string(), z.int().min(1).max(1000))
        .describe('The points of the challenges that count, by LAB.build or LAB.repair')
    })
    .optional()
    .describe('Challenges as homework. Without this, their results are shown, but give no points'),
  withheldPoints: z
    .record(id, z.number().min(0))
    .optional()
    .describe('Set by Quorate in the course of a desk: the points of the exams that the desk does not get'),
  late: z
    .strictObject({
      due: moment,
      labs: z
        .record(partName, moment)
        .default({})
        .describe('Parts with a deadline of their own. No other part is due before the labs that it needs'),
      perDay: percent.describe('The deduction for each day that has begun after the deadline, in percent'),
      most: percent.default(100).describe('The largest deduction, in percent')
    })
    .optional()
    .describe('Work counts less if it first passed after its deadline')
})

export const boxSchema = z.strictObject({
  provider: z.enum(['virtualbox', 'libvirt', 'vmware_desktop', 'parallels']),
  architecture: z.enum(['amd64', 'arm64']).default('amd64'),
  url: z
    .string()
    .regex(/^https?:\/\/\S+$/, form('box-url'))
    .describe('The address of the file .box'),
  sha256: z
    .string()
    .regex(/^[0-9a-fA-F]{64}$/, form('checksum'))
    .describe('The checksum of that file, which `quorate box add` computes')
})

/** This schema describes `labs/course.yaml`. */
export const courseSchema = z.strictObject({
  extends: z
    .literal('built-in')
    .optional()
    .describe('Takes the listed labs and drills, and all variables, from the course that comes with Quorate'),
  id,
  title: text,
  languages: z
    .array(z.enum(locales))
    .min(1)
    .optional()
    .describe('The languages that the course is written in; both by default. With one, texts are plain strings'),
  labs: z.array(id).min(1).describe('The labs in their order, by id; each has a folder NN-<id>'),
  ungraded: z
    .array(partName)
    .optional()
    .describe('Parts that learners can do, but that count only in an exam that names them'),
  drills: z.array(id).optional().describe('The drills in their order, by id; each has a folder drills/<id>'),
  release: z
    .literal(releases)
    .optional()
    .describe('The release of Debian that the controllers of new labs run: 12 or 13 (default)'),
  boxes: z
    .array(boxSchema)
    .optional()
    .describe('The boxes that `quorate up --engine vagrant` downloads, one for each provider and processor'),
  grading: grading.optional().describe('How points become a grade. Without it, every point counts in full'),
  variables: z
    .record(z.string().regex(/^[a-z][A-Za-z0-9]*$/, form('variable-name')), variable)
    .default({})
    .describe('Values that differ per learner. Texts, checks and scripts have them as {{name}}')
})

/** This schema describes `labs/commands.yaml`, which lists the commands of lessons by Debian package. */
export const commandsSchema = z.record(
  packageName,
  /** An entry is a name, or the absolute path of a command outside of the search path. */
  z.array(z.string().regex(/^(?:\/[\w.+-]+)+$|^[\w.+-]+$/, form('command-name'))).min(1)
)

export type CourseFile = z.infer<typeof courseSchema>
export type Grading = z.infer<typeof grading>
export type Exam = z.infer<typeof exam>
export type VariableDefinition = z.infer<typeof variable>
