// The files of the folder `experiments` define what the experiments of all labs of a course share.

import * as z from 'zod'
import { systemIds } from '../../probes/live/systems.ts'
import { step } from './check.ts'
import { duration, id, text } from './values.ts'

const steps = z.array(step).default([])

const promise = z.strictObject({
  id: id.describe('Checks name it in `promises`'),
  title: text.describe('What the cluster promises, as a statement'),
  healthy: steps.describe('Must pass before the first fault, and again after each repair'),
  before: steps.describe('Runs before each fault, when the victim is known. For example, it writes test data'),
  during: steps.describe('Must pass while the fault lasts. `within` counts from the fault'),
  after: steps.describe('Must pass after each repair')
})

const fault = z.strictObject({
  id: id.describe('Checks name it in `faults`'),
  during: text
    .optional()
    .describe('Begins the sentences of the steps that run while the fault lasts. Without it, no such step runs'),
  after: text.describe('Begins the sentences of the steps that run after the repair'),
  round: id
    .optional()
    .describe(
      'In a grade, labs go through the faults of one round together. Their steps with the same `id` run only once'
    ),
  menu: z
    .strictObject({
      title: text.describe('The entry, as an order such as "Stop a database"'),
      needs: z.enum(systemIds).optional().describe('The entry shows only where this system is installed'),
      inject: z.array(step).min(1).optional().describe('Replaces the steps of the fault, where those fit only one lab')
    })
    .optional()
    .describe('Offers the fault to learners. They choose the victim, and the `undo` scripts of `inject` end the fault'),
  inject: z.array(step).min(1).describe('Causes the fault'),
  repair: steps.describe('Ends the fault'),
  without: z.array(id).default([]).describe('Promises that cannot be tested with this fault'),
  breaks: z.array(id).default([]).describe('Promises that have to hold only after the repair'),
  within: z.record(id, duration).default({}).describe('Other time limits for the `during` steps, by promise')
})

const sequence = z.strictObject({
  id: id.describe('Checks name it in `use`, or as a `victim`'),
  steps: z.array(step).min(1)
})

/** Each key is the schema of one file, `KEY.yaml`. */
export const experimentsSchema = z.strictObject({
  promises: z.array(promise).default([]),
  faults: z.array(fault).default([]),
  sequences: z.array(sequence).default([])
})

export type SharedExperiments = z.infer<typeof experimentsSchema>
export type PromiseDefinition = z.infer<typeof promise>
export type FaultDefinition = z.infer<typeof fault>
