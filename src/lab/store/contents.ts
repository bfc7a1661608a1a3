import * as z from 'zod'

const workSchema = z.object({
  /** When each check passed for the first time on the way to this state. The time tells two attempts at a lab apart. */
  reached: z.record(z.string(), z.string()),
  /** The checks and experiments whose last result in this state is a pass. */
  passing: z.array(z.string()),
  /** The tasks that the reference solution did. */
  solved: z.array(z.string())
})

/** The work on one lab in a state of the controllers. */
export type LabWork = z.infer<typeof workSchema>

export const contentsSchema = z.object({
  /** The snapshot that was saved or restored last before this state. */
  from: z.string().optional(),
  /** The lab that `goto` or `reset` went to last. */
  wentTo: z.string().optional(),
  /** Only the labs that are begun, by their ids. */
  labs: z.record(z.string(), workSchema)
})

/** What a snapshot holds, or the controllers now. */
export type Contents = z.infer<typeof contentsSchema>

export const noWork: LabWork = { reached: {}, passing: [], solved: [] }
export const noContents: Contents = { labs: {} }
