import * as z from 'zod'
import { nodeNames } from '../../base/topology.ts'
import { operationNames } from '../../course/drills/schema.ts'
import { stepShape } from './steps.ts'

/** This module defines the entries of the log of a running drill. Times are in milliseconds since 1970. */

/** These rows of the timeline tell which system noticed something. */
export const noticeSources = [
  'machines',
  'corosync',
  'pacemaker',
  'haproxy',
  'galera',
  'rabbitmq',
  'monitoring'
] as const

/** `changed` is a start or stop of a machine or a service. `noticed` is a system's own report. */
const noticeKinds = ['noticed', 'changed', 'fenced', 'vip', 'page'] as const

export const maxTextLength = 300

/** Cuts a text for the log. A text that was too long ends with an ellipsis, so that nobody takes it for the whole. */
export const limitText = (text: string): string =>
  text.length > maxTextLength ? `${text.slice(0, maxTextLength - 1).toWellFormed()}…` : text

const line = z.string().max(maxTextLength)

export const noticeShape = {
  source: z.enum(noticeSources),
  kind: z.enum(noticeKinds),
  text: z.strictObject({ en: line, 'zh-CN': line })
}

export const commandShape = { node: z.enum(nodeNames), text: line }

export const answerSchema = z.strictObject({
  isWrong: z.boolean().optional(),
  nodes: z.array(z.enum(nodeNames)).max(3).optional(),
  system: line.optional(),
  cause: line.optional(),
  /** The evidence is one of the learner's commands. */
  evidence: line.optional()
})
export type DrillAnswer = z.infer<typeof answerSchema>

/** These instants divide a drill: the fault, the end of the repair, and the span in which the fault is repeated. */
export const markNames = ['fault', 'judged', 'again', 'watched'] as const
export type MarkName = (typeof markNames)[number]

const at = z.number()

const entrySchema = z.discriminatedUnion('entry', [
  z.object({
    entry: z.literal('operation'),
    at,
    name: z.enum(operationNames),
    ms: z.number(),
    /** The next operation is due after this time, if this operation is quick. */
    period: z.number(),
    /** With `paused`, the client itself stood still meanwhile, so the result says nothing about the cluster. */
    result: z.enum(['answered', 'slow', 'failed', 'paused']),
    error: z.string().optional()
  }),
  /** The cluster has promised to keep a row or a message. */
  z.object({ entry: z.literal('acknowledged'), at, of: z.enum(['row', 'message']), key: z.number() }),
  z.object({ entry: z.literal('received'), at, key: z.number() }),
  z.object({ entry: z.literal('pause'), at, ms: z.number() }),
  /** This entry is written at even intervals. */
  z.object({ entry: z.literal('load'), at, isOverloaded: z.boolean() }),
  z.object({ entry: z.literal('notice'), at, ...noticeShape }),
  z.object({ entry: z.literal('step'), at, ...stepShape }),
  z.object({ entry: z.literal('command'), at, ...commandShape }),
  z.object({ entry: z.literal('answer'), at, answer: answerSchema }),
  z.object({ entry: z.literal('mark'), at, name: z.enum(markNames) })
])
export type LogEntry = z.infer<typeof entrySchema>

/** Parses the entry of a line. The incomplete line of a killed process gives no entry. */
export const parseLogLine = (text: string): readonly LogEntry[] => {
  try {
    return [entrySchema.parse(JSON.parse(text))]
  } catch {
    return []
  }
}
