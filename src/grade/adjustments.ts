// The instructor's exceptions for single students, in one file of YAML.

import { readFile } from 'node:fs/promises'
import { isSeq, LineCounter, parseDocument } from 'yaml'
import * as z from 'zod'
import { parseMoment } from '../course/moment.ts'
import { callError, messageOf } from '../errors.ts'
import type { Allowance } from '../lab/study/reductions.ts'
import type { Adjustment } from './finding.ts'
import type { GradedPart } from './parts.ts'

const text = z.string().trim().min(1)
const number = z
  .string()
  .regex(/^\d+(?:[.,]\d+)?$/)
  .transform((typed) => Number(typed.replace(',', '.')))
const yes = z.stringbool().pipe(z.literal(true))
const common = { student: text, reason: text }

/** Each value is read as text first, so that an id such as 00418822 keeps its zeros. */
const entrySchema = (timeZone: string | undefined): z.ZodType<Adjustment> =>
  z.union([
    z
      .strictObject({
        ...common,
        lab: text,
        due: z
          .string()
          .transform((typed) => parseMoment(typed, { timeZone }))
          .pipe(z.string())
      })
      .transform((entry) => ({ ...entry, kind: 'due' as const })),
    z
      .strictObject({ ...common, extraMinutes: number })
      .transform(({ extraMinutes: minutes, ...entry }) => ({ ...entry, kind: 'extraMinutes' as const, minutes })),
    z
      .strictObject({ ...common, lab: text, credit: number })
      .transform((entry) => ({ ...entry, kind: 'credit' as const })),
    z
      .strictObject({ ...common, lab: text, excused: yes })
      .transform(({ excused: _, ...entry }) => ({ ...entry, kind: 'excused' as const })),
    z
      .strictObject({ ...common, lab: text, countSolved: yes })
      .transform(({ countSolved: _, ...entry }) => ({ ...entry, kind: 'countSolved' as const }))
  ])

/** @throws call errors that name the line */
export const parseAdjustments = (
  path: string,
  content: string,
  parts: readonly GradedPart[],
  timeZone?: string
): readonly Adjustment[] => {
  const lineCounter = new LineCounter()
  const document = parseDocument(content.replace(/^\ufeff/, '').replace(/\r\n?/g, '\n'), {
    schema: 'failsafe',
    lineCounter
  })
  const [broken] = document.errors
  const { contents } = document
  if (broken === undefined && contents === null) return []
  if (broken !== undefined || !isSeq(contents))
    throw callError('adjustment-form', { path, line: broken?.linePos?.[0].line ?? 1 })
  return contents.items.map((item) => {
    const { line } = lineCounter.linePos(item.range[0])
    const entry = entrySchema(timeZone).safeParse(item.toJSON()).data
    if (entry === undefined) throw callError('adjustment-form', { path, line })
    if (!('lab' in entry)) return entry
    const part = parts.find(({ id }) => id === entry.lab)
    const known = parts.map(({ id }) => id).join(', ')
    if (part === undefined) throw callError('adjustment-lab', { path, line, lab: entry.lab, known })
    if (entry.kind === 'credit' && entry.credit > part.points)
      throw callError('adjustment-credit', { path, line, lab: part.id, most: part.points })
    return entry
  })
}

export const readAdjustments = async (
  path: string,
  parts: readonly GradedPart[],
  timeZone?: string
): Promise<readonly Adjustment[]> => {
  const content = await readFile(path, 'utf8').catch((error: unknown) => {
    throw callError('table-unreadable', { path, detail: messageOf(error) }, error)
  })
  return parseAdjustments(path, content, parts, timeZone)
}

/** Of the adjustments of one student, those that change how points count. Undefined where there are none. */
export const allowanceOf = (own: readonly Adjustment[]): Allowance | undefined => {
  const due = new Map(own.flatMap((one) => (one.kind === 'due' ? [[one.lab, one.due] as const] : [])))
  const extraMinutes = own.reduce((sum, one) => sum + (one.kind === 'extraMinutes' ? one.minutes : 0), 0)
  const solvedCounts = new Set(own.flatMap((one) => (one.kind === 'countSolved' ? one.lab : [])))
  return due.size + extraMinutes + solvedCounts.size > 0 ? { due, extraMinutes, solvedCounts } : undefined
}
