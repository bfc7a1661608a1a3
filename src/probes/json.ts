import type * as z from 'zod'

/** The result is undefined if the text is no JSON of this shape. */
export const readJsonAs = <T>(schema: z.ZodType<T>, text: string): T | undefined => {
  try {
    return schema.safeParse(JSON.parse(text)).data
  } catch {
    return undefined
  }
}
