import * as z from 'zod'
import { form } from './values.ts'

const literal = z.union([z.string(), z.number(), z.boolean()])
export type Literal = z.infer<typeof literal>

/** A bound is a number, or a variable with a number, such as `{{memcachedMemory}}`. */
export const bound = z.union([z.number(), z.string().regex(/^\{\{[a-z][A-Za-z0-9]*\}\}$/, form('placeholder'))])

/**
 * A matcher tests one fact. A literal or a list of literals tests equality. Other matchers are objects with one key:
 * - `gte`, `lte`: The number is at least, or at most, the bound.
 * - `oneOf`: The value equals one of the literals.
 * - `matches`: The regular expression is found in the text.
 * - `includes`: The literal is in the list, or the text contains it.
 * - `not`: The inner matcher does not hold.
 * - `same: true`, `distinct: true`: The value is equal, or different, on all nodes of the check.
 *
 * In a course, a bound may be a variable. `fillMatcher` replaces the variable with the learner's number.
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

/** An expectation maps facts (`<probe>.<key>`) to matchers. An empty expectation would always hold. */
export const expectation = z
  .record(z.string(), matcher)
  .refine((value) => Object.keys(value).length > 0, form('expectation'))
  .meta({ id: 'expectation' })

export type Expectation = z.infer<typeof expectation>
