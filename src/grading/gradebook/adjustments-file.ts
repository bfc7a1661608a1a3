// This module reads the instructor's exceptions. Each entry is read by itself, so a wrong entry spoils no other entry.

import { isMap, isNode, isScalar, isSeq, LineCounter, visit } from 'yaml'
import * as z from 'zod'
import { callError, QuorateError } from '../../base/errors.ts'
import { readNamedFile } from '../../base/files/in-file.ts'
import { decodeText, type GuessedEncoding } from '../../base/text/decode.ts'
import { findNearest } from '../../base/text/nearest.ts'
import { getOwnTimeZone, needsTimeZone, parseMoment } from '../../course/grading/moment.ts'
import { listPartNames, type Part, selectParts } from '../../course/grading/parts.ts'
import { roundToHundredths } from '../../course/grading/weights.ts'
import { parseYamlDocument } from '../../course/load/yaml-document.ts'
import type { Adjustment, AdjustmentMistake } from '../../i18n/subjects/submission-finding.ts'
import type { Decision, EditDecision } from '../finding.ts'
import { fileIdLength } from './decisions.ts'

export interface AdjustmentRules {
  readonly parts: readonly Pick<Part, 'id' | 'kind' | 'points'>[]
  readonly timeZone?: string | undefined
  /** Tells whether the class has this student. The function is only given in a class. */
  readonly isKnown?: (student: string) => boolean
}

export interface AdjustmentsFile {
  readonly adjustments: readonly Adjustment[]
  readonly decisions: readonly Decision[]
  readonly edits: readonly EditDecision[]
  /** The map has the line at which each entry begins. */
  readonly lines: ReadonlyMap<Adjustment | Decision | EditDecision, number>
  /** Each wrong entry has one problem, with its line and key. */
  readonly problems: readonly QuorateError[]
  readonly guessed?: GuessedEncoding | undefined
}

interface Field {
  readonly key: string
  /** Each value is read as text first, so that an id such as 00418822 keeps its zeros. */
  readonly value: string | undefined
  readonly line: number
}

interface Entry {
  readonly line: number
  /** The fields are undefined if the entry is no mapping, or no YAML at all. */
  readonly fields?: readonly Field[]
  /** The parser has reported this error. */
  readonly syntax?: string
}

const parseEntries = (text: string, linesBefore: number): readonly Entry[] => {
  const lineCounter = new LineCounter()
  const document = parseYamlDocument(text.trimEnd(), { schema: 'failsafe', lineCounter })
  const {
    errors: [error],
    contents
  } = document
  // The library would search the whole document for each alias.
  const [anchors, targets] = [new Map<string, unknown>(), new Map<unknown, unknown>()]
  visit(document, {
    Alias: (_, alias) => void targets.set(alias, anchors.get(alias.source)),
    Value: (_, node) => void (node.anchor && anchors.set(node.anchor, node))
  })
  const textIn = (node: unknown): string | undefined => {
    const value = targets.get(node) ?? node
    return isScalar(value) ? String(value.value ?? '').trim() : undefined
  }
  const lineAt = (offset = 0): number => linesBefore + lineCounter.linePos(offset).line
  if (error !== undefined) return [{ line: lineAt(error.pos[0]), syntax: error.message }]
  if (contents === null || (isScalar(contents) && !contents.value)) return []
  if (!isSeq(contents)) return [{ line: lineAt(contents.range[0]) }]
  return contents.items.map((item) => ({
    line: lineAt(item.range[0]),
    ...(isMap(item) && {
      fields: item.items.map(({ key, value }) => ({
        key: String(key).slice(0, 60),
        value: textIn(value),
        line: lineAt((isNode(key) ? key : item).range?.[0])
      }))
    })
  }))
}

/** After a syntax error, the parser cannot tell entries apart. The file is then cut wherever an entry may begin. */
const findEntries = (text: string): readonly Entry[] => {
  const whole = parseEntries(text, 0)
  if (whole[0]?.syntax === undefined) return whole
  const lines = text.split('\n')
  const starts = lines.flatMap((line, index) => (index === 0 || /^(?:[ \t]*[-{]|[^\s#}])/.test(line) ? index : []))
  return starts.flatMap((start, index) => parseEntries(lines.slice(start, starts[index + 1]).join('\n'), start))
}

const ofStudent = ['due', 'credit', 'excused', 'countSolved', 'extraMinutes'] as const
const kinds = [...ofStudent, 'accept', 'reject', 'keep', 'regrade', 'renamed'] as const
const keys: readonly string[] = ['student', 'reason', 'lab', 'to', ...kinds]

const parseNumber = (typed: string): number | undefined =>
  /^\d+(?:[.,]\d+)?$/.test(typed) ? Number(typed.replace(',', '.')) : undefined

/** An entry for a group gives an adjustment for each of its parts. @throws call errors that name line and key */
const toAdjustments = (
  path: string,
  { line, fields, syntax }: Entry,
  { parts, timeZone, isKnown }: AdjustmentRules
): Adjustment | Decision | EditDecision | readonly Adjustment[] => {
  const fieldOf = (key: string): Field | undefined => fields?.find((field) => field.key === key)
  const placeOf = (key: string) => ({ path, line: fieldOf(key)?.line ?? line })
  const refuse = (why: AdjustmentMistake, key = '', detail = fieldOf(key)?.value?.slice(0, 60)): never => {
    throw callError('adjustment-form', { ...placeOf(key), why, key, detail })
  }
  const textOf = (key: string): string => fieldOf(key)?.value || refuse('missing', key)
  if (fields === undefined) return refuse(syntax ? 'syntax' : 'no-entry', '', syntax)
  for (const [index, { key, value }] of fields.entries()) {
    if (keys.includes(key)) continue
    if (value === undefined && index > 0 && !key.includes(':')) refuse('comma', fields[index - 1]?.key, key)
    refuse('unknown', key, findNearest(key, keys) ?? '')
  }
  const [kind = refuse('no-kind'), second] = kinds.filter(fieldOf)
  const isOfFile = kind === 'accept' || kind === 'reject'
  if (second !== undefined || ((isOfFile || kind === 'extraMinutes') && fieldOf('lab')))
    refuse('surplus', second ?? 'lab', kind)
  if (kind !== 'renamed' && fieldOf('to')) refuse('surplus', 'to', kind)
  if (kind === 'keep' || kind === 'regrade' || kind === 'renamed') {
    for (const key of ['student', 'lab']) if (fieldOf(key)) refuse('surplus', key, kind)
    return {
      action: kind,
      item: textOf(kind),
      ...(kind === 'renamed' && { to: textOf('to') }),
      reason: textOf('reason')
    }
  }
  if (isOfFile) {
    const fileId = textOf(kind).toLowerCase()
    if (fileId.length !== fileIdLength || /[^0-9a-f]/.test(fileId)) refuse('file-id', kind)
    return { verdict: kind, fileId, student: fieldOf('student')?.value || undefined, reason: textOf('reason') }
  }
  const common = { student: textOf('student'), reason: textOf('reason') }
  if (isKnown?.(common.student) === false)
    throw callError('class-adjustment-student', { ...placeOf('student'), student: common.student.slice(0, 100) })
  if (kind === 'extraMinutes') return { ...common, kind, minutes: parseNumber(textOf(kind)) ?? refuse('number', kind) }
  const lab = textOf('lab')
  const named = selectParts(parts, [lab])
  if (named.length === 0)
    throw callError('adjustment-lab', { ...placeOf('lab'), lab, known: listPartNames(parts).join(', ') })
  if (kind === 'due') {
    const due = parseMoment(textOf(kind), { timeZone }) ?? refuse('date', kind)
    if (timeZone === undefined && needsTimeZone(textOf(kind))) refuse('zone', kind, getOwnTimeZone())
    return named.map(({ id }) => ({ ...common, kind, lab: id, due }))
  }
  if (kind !== 'credit')
    return z.stringbool().safeParse(textOf(kind)).data
      ? named.map(({ id }) => ({ ...common, kind, lab: id }))
      : refuse('true', kind)
  const credit = parseNumber(textOf(kind)) ?? refuse('number', kind)
  const sumUpTo = (end: number): number =>
    roundToHundredths(named.slice(0, end).reduce((sum, { points }) => sum + points, 0))
  const most = sumUpTo(named.length)
  if (credit > most) throw callError('adjustment-credit', { ...placeOf(kind), lab, most })
  // The parts share the credit by their points. Rounding the running sum keeps the total exact.
  const shareUpTo = (end: number): number => (most === 0 ? 0 : roundToHundredths((credit * sumUpTo(end)) / most))
  return named.map(({ id }, at) => ({
    ...common,
    kind,
    lab: id,
    credit: roundToHundredths(shareUpTo(at + 1) - shareUpTo(at))
  }))
}

export const parseAdjustments = (path: string, content: string, rules: AdjustmentRules): AdjustmentsFile => {
  const problems: QuorateError[] = []
  const lines = new Map<Adjustment | Decision | EditDecision, number>()
  // Text that is copied from a web page may have no-break spaces, which YAML does not take for spaces.
  const text = content.replace(/\r\n?/g, '\n').replaceAll('\u00a0', ' ')
  for (const entry of findEntries(text)) {
    try {
      for (const read of [toAdjustments(path, entry, rules)].flat()) lines.set(read, entry.line)
    } catch (error) {
      if (!(error instanceof QuorateError)) throw error
      problems.push(error)
    }
  }
  const entries = [...lines.keys()]
  return {
    adjustments: entries.filter((entry) => 'kind' in entry),
    decisions: entries.filter((entry) => 'verdict' in entry),
    edits: entries.filter((entry) => 'action' in entry),
    lines,
    problems
  }
}

export const readAdjustments = (path: string, rules: AdjustmentRules, signal?: AbortSignal): Promise<AdjustmentsFile> =>
  readNamedFile(path, 'adjustments', signal)
    .then(decodeText)
    .then(
      ({ text, guessed }) => ({ ...parseAdjustments(path, text, rules), guessed }),
      (error: unknown) => {
        if (!(error instanceof QuorateError)) throw error
        return { adjustments: [], decisions: [], edits: [], lines: new Map(), problems: [error] }
      }
    )

/** Grades must not be written while an exception is missing. @throws the first problem */
export const requireNoProblems = <T extends Pick<AdjustmentsFile, 'problems'>>(file: T): T => {
  if (file.problems[0] !== undefined) throw file.problems[0]
  return file
}
