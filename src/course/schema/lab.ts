import * as z from 'zod'
import { releases } from '../../base/release.ts'
import { type CheckDefinition, check } from './check.ts'
import { question } from './question.ts'
import { form, id, nodeName, packageName, script, text } from './values.ts'

const hintLadder = z.array(text).max(3).default([])

const task = z.strictObject({
  id: id.describe('Marks the section of the lesson (## Heading {#id}) and names the script of the solution (01-id.sh)'),
  title: text,
  rebuilds: nodeName
    .optional()
    .describe('The controller that the learner rebuilds in this task. The solution does that before its script'),
  startsServices: z
    .literal(true)
    .optional()
    .describe("This task's script starts the lab's services. While a start is built, earlier scripts start no service"),
  demonstration: z
    .literal(true)
    .optional()
    .describe('The learner only watches something here. A challenge lists its checks under the task before it'),
  buildMinutes: z
    .int()
    .min(1)
    .optional()
    .describe(
      'The task has a build of its own, which takes about so long. That build includes the next tasks that lack this key'
    ),
  endsSitting: z
    .literal(true)
    .optional()
    .describe("A sitting can end after this task. The instructor's edition says so"),
  hints: hintLadder.describe('Three hints: what the task is about; where to look; the idea of the solution')
})

/** A mistake is a wrong setup. `mistakes/<name>.sh` makes it on the solved lab, on the controllers of `on`. */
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
      'Where no diagnosis fits: a text that must show in the observed value, in the own words of the system, or in a difference between controllers'
    ),
  usual: z.literal(true).optional().describe("The instructor's edition lists it among the usual mistakes"),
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
    .union([script, z.literal(false)], form('script'))
    .optional()
    .describe('A bash script that undoes changes outside of files and services; false: only a rollback undoes them')
})

/** A complaint is a symptom, with the mistakes that cause it. */
const complaint = z.strictObject({
  complaint: text.describe('What users or a test have noticed. It names no cause'),
  command: z
    .string()
    .regex(/^[^\n`]+$/)
    .describe('One line for a shell on controller1. It shows the symptom and fails, until the mistake is repaired'),
  mistakes: z.array(id).default([]).describe('Mistakes that are made on the controllers of their `on`'),
  everywhere: z
    .array(id)
    .default([])
    .describe('Mistakes that are made on all controllers in turn, so that no comparison of the controllers finds them')
})

const route = z.strictObject({
  name: id.describe('Its scripts, routes/<name>/NN-<task>.sh, replace those of the solution for the tasks that it has'),
  title: text
})

const liveRow = z.strictObject({
  title: text,
  run: script.describe(
    'Runs on each controller. Its last line is the cell; exit code 0 is good, 1 a warning, others bad'
  ),
  args: z.array(z.string()).default([]).describe('The arguments of the script')
})

const resources = z.strictObject({ memory: z.int().min(0), disk: z.int().min(0) }).optional()

export const labSchema = z.strictObject({
  id: id.describe('As in the name of the folder, NN-<id>'),
  title: text,
  summary: text.describe('One or two sentences for the list of labs'),
  minutes: z.int().min(1).describe('How long a learner takes'),
  needs: z.array(id).default([]).describe('Earlier labs whose setup this one builds on'),
  standalone: z
    .literal(true)
    .optional()
    .describe(
      'The lab has a workspace of its own, which starts with only the reference solutions of the labs that it needs'
    ),
  solvedAlone: z
    .literal(true)
    .optional()
    .describe(
      'No other lab is solved at the same time, because this solution disturbs other labs, or edits their files'
    ),
  defects: z
    .strictObject({
      seed: z.string().describe('Decides which are drawn. With a variable in it, learners get different defects'),
      groups: z.array(z.array(id).min(1)).min(1).describe('Names of mistakes. One of each group is drawn')
    })
    .optional()
    .describe('Mistakes that are made at the start, for the learner to repair. Such a lab is always standalone'),
  repairs: z
    .array(z.union([id, complaint]))
    .optional()
    .describe(
      'What `quorate challenge --repair` may begin with: complaints with their mistakes, or names of mistakes without a complaint. Each mistake has to survive a reboot'
    ),
  needsExperiments: z
    .literal(true)
    .optional()
    .describe('The lab is passed only after each of its experiments has passed, too'),
  packages: z
    .array(packageName)
    .default([])
    .describe('Debian packages beyond the archive of the controllers. They are fetched when the lab is opened'),
  optionalPackages: z
    .array(packageName)
    .optional()
    .describe('Debian packages for an optional part of the lesson. Only `quorate packages` fetches them'),
  tools: z
    .array(packageName)
    .optional()
    .describe('Packages that the solution uses, but that no check asks for. `solve` installs them first'),
  resources: resources.describe('The MB that each controller must have free for these packages and their services'),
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
  files: z
    .array(z.string().regex(/^\/[\w./@*-]+$/))
    .max(20)
    .optional()
    .describe('Further configuration files that are compared when a check fails: whole paths, which may have *'),
  live: z.array(liveRow).max(6).optional().describe('Rows that the live view has while this lab is open'),
  routes: z.array(route).default([]).describe('Other right ways to do the tasks, which the checks must accept')
})

export type LabFile = Omit<z.infer<typeof labSchema>, 'checks'> & { checks: CheckDefinition[] }
export type TaskDefinition = z.infer<typeof task>
export type Complaint = Pick<z.infer<typeof complaint>, 'complaint' | 'command'>
export type MistakeDefinition = z.infer<typeof mistake>
