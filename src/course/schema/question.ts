import * as z from 'zod'
import { form, id, text } from './values.ts'

const choice = z.strictObject({
  text,
  correct: z.boolean().default(false),
  explain: text.describe('Why this choice is right, or which misconception makes it look right')
})

const choices = z
  .array(choice)
  .min(2)
  .refine((all) => all.some((one) => one.correct), form('correct-choice'))

/** Both kinds of questions have these keys. */
const commonToQuestions = {
  id,
  task: id.optional().describe('The task that this question belongs to: it is asked after that section of the lesson'),
  question: text,
  points: z.int().min(0)
}

/** A question has choices, or its answer is a number, which may be computed from the learner's variables. */
export const question = z.discriminatedUnion(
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

export type Question = z.infer<typeof question>
