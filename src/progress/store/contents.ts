import * as z from 'zod'

const workSchema = z.object({
  /** Each check first passed at this time on the way to this state. The times distinguish two attempts at a lab. */
  reached: z.record(z.string(), z.string()),
  /** The last result of these checks and experiments in this state is a pass. */
  passing: z.array(z.string()),
  /** The reference solution did these tasks. */
  solved: z.array(z.string())
})

/** This type describes the work on one lab in one state of the controllers. */
export type LabWork = z.infer<typeof workSchema>

export const contentsSchema = z.object({
  /** This snapshot was saved or restored last before this state. */
  from: z.string().optional(),
  /** `goto` or `reset` went to this lab last. */
  wentTo: z.string().optional(),
  /** Only the labs that are begun have an entry, under their ids. */
  labs: z.record(z.string(), workSchema)
})

/** The contents describe the work in a snapshot, or on the controllers now. */
export type Contents = z.infer<typeof contentsSchema>

export const noWork: LabWork = { reached: {}, passing: [], solved: [] }
export const noContents: Contents = { labs: {} }
