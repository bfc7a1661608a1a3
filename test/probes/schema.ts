import { z } from 'zod'

/** A schema that only accepts the facts of a probe. */
export const strictFacts = (probe: { readonly facts: Readonly<Record<string, z.ZodRawShape>> }): z.ZodObject =>
  z.strictObject(Object.assign({}, ...Object.values(probe.facts)))
