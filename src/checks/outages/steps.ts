// A failure is told in steps. Each step has the picture of the cluster, and says in both languages what is new.

import * as z from 'zod'
import { machineWords, serviceStates } from '../../i18n/subjects/picture.ts'
import { type Picture, pictureServices } from '../../render/picture/state.ts'

export const maxSteps = 500

const nodeNumber = z.int().min(1).max(3)
const text = z.string().max(2000)

const pictureSchema: z.ZodType<Picture> = z.object({
  nodes: z
    .array(
      z.object({
        number: nodeNumber,
        state: z.enum(machineWords),
        vote: z
          .object({ votes: z.int(), expected: z.int().optional(), verdict: z.enum(['quorum', 'no-quorum', 'behind']) })
          .optional(),
        holdsVip: z.boolean(),
        isBeingFenced: z.boolean(),
        hasDeadBmc: z.boolean(),
        services: z.partialRecord(z.enum(pictureServices), z.enum(serviceStates).optional()).optional(),
        resources: z.array(text).optional()
      })
    )
    .length(3),
  sides: z.array(z.array(nodeNumber)),
  vip: z.enum(['held', 'free', 'unknown']).optional(),
  users: z.enum(['served', 'unserved', 'split', 'unknown']).optional()
})

export const stepShape = {
  picture: pictureSchema,
  text: z.object({ en: text, 'zh-CN': text }),
  evidence: z.object({ node: nodeNumber, command: text, line: text }).optional(),
  /** With `fault`, the learner has caused a fault. With `repair`, Quorate has taken all faults away. */
  action: z.enum(['fault', 'repair']).optional()
}

/** The time of a step counts the milliseconds since the client started, as all times of a timeline do. */
export const stepsSchema = z.array(z.object({ at: z.number(), ...stepShape })).max(maxSteps)
export type FailureStep = z.infer<typeof stepsSchema>[number]
