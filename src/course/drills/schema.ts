import * as z from 'zod'
import type { Form } from '../../i18n/subjects/course-problem.ts'
import { step as experimentStep, makeClientSchema } from '../schema/check.ts'
import { duration, id, text } from '../schema/values.ts'

/** These schemas describe `drills/<id>/drill.yaml` and `drills/common.yaml`. The descriptions are for authors. */

/** The operations `connect` and `login` open a new connection each time. The other operations keep a connection open. */
export const operationNames = ['row', 'connect', 'message', 'call', 'api', 'login', 'token'] as const
export type OperationName = (typeof operationNames)[number]

const operations = z.array(z.enum(operationNames)).min(1)

const { on, within, keep } = experimentStep.shape
const run = z
  .string()
  .trim()
  .min(1)
  .describe(experimentStep.shape.run.description ?? '')

const step = z
  .union(
    [
      z.strictObject({ on, run, within, keep }),
      z.strictObject({ on, script: id.describe('Runs drills/scripts/<name>.sh'), within, keep }),
      z.strictObject({ on, power: z.enum(['off', 'on']).describe('Cuts or restores the power of controllers') }),
      z.strictObject({ on, bmc: z.enum(['off', 'on']).describe('The same for their virtual BMC') })
    ],
    'drill-step' satisfies Form
  )
  .meta({ id: 'step' })

const steps = z.array(step)

const repair = z.strictObject({ name: id, steps: steps.min(1) })

const choice = z.strictObject({ system: id, cause: id })

const fault = z.strictObject({
  id: id.describe('Marks its section of the review: ## Heading {#id}'),
  kind: z.literal('fault'),
  since: z
    .int()
    .min(1)
    .default(1)
    .describe(
      'The edition of the drill that added this cause. Raise it for new causes, so that earlier runs keep their grades'
    ),
  prepare: steps.default([]).describe('The hidden weakness, put in place before the client starts'),
  inject: steps.min(1).describe('The event that brings the symptom'),
  shows: operations.describe('The drill begins when one of these operations of the client suffers'),
  unnoticed: z.boolean().optional().describe('No system can notice this fault: the review names none as the first'),
  answer: z.strictObject({
    system: id.describe('A system of common.yaml'),
    cause: id.describe('One of its causes there, or `other`'),
    near: z.array(id).default([]).describe('Systems next to it in the chain, which earn half'),
    nodes: z
      .union([z.enum(['each', 'any']), z.array(z.string()).min(1)])
      .describe('each, names of kept values, or any for a fault of the whole cluster'),
    or: z.array(choice).default([]).describe('Other true names for the fault, on the same controllers')
  }),
  alsoRight: choice
    .optional()
    .describe('Where `answer` names the trigger: the weakness on each controller, which earns the same points'),
  evidence: z.string().min(1).describe('A regular expression for commands that show the cause'),
  after: steps
    .default([])
    .describe('Steps that others take once the service is back, such as replacing a power supply'),
  again: z
    .strictObject({
      steps: steps.min(1),
      watch: duration.describe('How long the client watches after the steps'),
      budget: duration.describe('The outage that a repaired cluster may have meanwhile')
    })
    .optional()
    .describe('The same event once more, or a restart, which a repaired cluster survives'),
  right: z.array(repair).min(1).describe('Repairs that the proof expects to be accepted'),
  wrong: z.array(repair).min(1).describe('Tempting repairs that the proof expects to be refused')
})

const noFault = z.strictObject({
  id: fault.shape.id,
  kind: z.literal('none'),
  since: fault.shape.since,
  evidence: z.string().min(1).describe('A regular expression for commands that show that all is well'),
  wrong: fault.shape.wrong
})

const plannedWork = z.strictObject({
  id: fault.shape.id,
  kind: z.literal('work'),
  since: fault.shape.since,
  prepare: fault.shape.prepare,
  done: steps.min(1).describe('Steps that succeed when the work is done'),
  right: fault.shape.right,
  wrong: fault.shape.wrong
})

/** This schema describes `drills/<id>/drill.yaml`. */
export const drillSchema = z.strictObject({
  id: id.describe('As the name of the folder. It names the symptom, and must not give the cause away'),
  title: text,
  symptom: text.describe('The report of the users, or the order for planned work; Markdown'),
  needs: z.array(id).min(1).describe('Labs whose checks have to pass before and after, with the labs that they need'),
  operations: operations.describe('The operations of the client'),
  budget: duration.describe('The outage that still earns all points; slower machines get more'),
  prepare: steps.default([]).describe('Steps before those of every cause'),
  causes: z
    .array(z.discriminatedUnion('kind', [fault, noFault, plannedWork]))
    .min(1)
    .describe('The seed draws one, and the order of the controllers in the kept values first, second and third')
})

const listedCause = z.strictObject({
  id,
  text,
  hidden: z
    .boolean()
    .optional()
    .describe('Not offered, unless it is right in a drill of the course. Earlier answers and scripts may still name it')
})

/** This schema describes `drills/common.yaml`. */
export const commonSchema = z.strictObject({
  client: makeClientSchema(z.int().min(1).max(65_535)).describe(
    'The accounts and ports that the client uses: at the VIP, and for brokers at each controller'
  ),
  safeguards: z
    .array(z.string())
    .default([])
    .describe('Checks, as <lab>.<name>. If one of them fails at the end, the drill earns half at most'),
  systems: z
    .array(z.strictObject({ id, title: text, causes: z.array(listedCause).min(2) }))
    .min(1)
    .describe('The answers to choose from'),
  faults: z.unknown().optional().describe('Has no effect. `quorate fault` offers the faults of experiments/faults.yaml')
})

export type DrillStep = z.infer<typeof step>
export type DrillFile = z.infer<typeof drillSchema>
export type DrillCause = DrillFile['causes'][number]
export type FaultCause = z.infer<typeof fault>
export type DrillCommon = z.infer<typeof commonSchema>
export type ClientSettings = DrillCommon['client']

/** The learner gives this answer for a cause that no choice describes. */
export const otherCause = 'other'
