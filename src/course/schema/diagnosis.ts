import * as z from 'zod'
import { expectation } from './matcher.ts'
import { form, text } from './values.ts'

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
    .describe('It lists possible causes or names a consequence, and is shown after error lines and differences'),
  symptom: z
    .boolean()
    .optional()
    .describe('It says in other words what the check has found, and is shown after a line of the setup that differs'),
  rank: z.int().default(0).describe('Of several matching causes, the one with the highest rank is shown first')
})

/** This schema describes `labs/diagnoses/<system>.yaml`. */
export const diagnosesSchema = z.array(diagnosis)

export type DiagnosisDefinition = z.infer<typeof diagnosis>
