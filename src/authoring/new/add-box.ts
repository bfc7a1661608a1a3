// This module adds a box to course.yaml. It edits the text in place, because the library would change the layout.

import { isDeepStrictEqual } from 'node:util'
import { isMap, isNode, isSeq, parseDocument, stringify } from 'yaml'
import { callError } from '../../base/errors.ts'
import { readCourseFile } from '../../course/load/course-file.ts'
import { prepareProblemsForDisplay } from '../../course/load/problem.ts'
import type { SourceFile } from '../../course/load/yaml.ts'
import type { CourseFile } from '../../course/schema/course.ts'

type BoxEntry = NonNullable<CourseFile['boxes']>[number]

/** Formats a value so that it is also valid YAML between braces. */
const scalar = (value: string): string =>
  /^[\w:/.~-]*\w$/.test(value) ? stringify(value).trim() : JSON.stringify(value)

const inOneLine = (box: BoxEntry): string =>
  `{ ${Object.entries(box)
    .map(([key, value]) => `${key}: ${scalar(value)}`)
    .join(', ')} }`

const replaced = (text: string, index: number, box: BoxEntry): string =>
  (['url', 'sha256'] as const).reduce((before, key) => {
    const node = parseDocument(before).getIn(['boxes', index, key], true)
    const [start, end] = (isNode(node) && node.range) || []
    return end === undefined ? before : `${before.slice(0, start)}${scalar(box[key])}${before.slice(end)}`
  }, text)

const appended = (text: string, box: BoxEntry): string => {
  const lineEnd = text.includes('\r\n') ? '\r\n' : '\n'
  const insert = (at: number, lines: readonly string[]): string =>
    `${text.slice(0, at)}${text[at - 1] === '\n' ? '' : lineEnd}${lines.join(lineEnd)}${lineEnd}${text.slice(at)}`
  const item = (indent: string): readonly string[] =>
    Object.entries(box).map(([key, value], row) => `${indent}${row === 0 ? '-' : ' '} ${key}: ${scalar(value)}`)
  const list = parseDocument(text).get('boxes')
  if (!isSeq(list) || !list.range) return insert(text.length, ['boxes:', ...item('  ')])
  const [start, end] = list.range
  if (!list.flow) return insert(end, item(text.slice(text.lastIndexOf('\n', start) + 1, start)))
  const last = list.items.at(-1)
  const [at, comma] = isMap(last) && last.range ? [last.range[1], ', '] : [start + 1, '']
  return `${text.slice(0, at)}${comma}${inOneLine(box)}${text.slice(at)}`
}

/**
 * Puts a box into the text of course.yaml, in place of the box for the same provider and processor.
 * @throws call error `course-broken`, or `box-not-listed` if the edit would change more than that entry
 */
export const addBoxToYaml = (source: SourceFile, box: BoxEntry): string => {
  const before = readCourseFile(source)
  if (!before.ok) throw callError('course-broken', { problems: prepareProblemsForDisplay(before.problems) })
  const { boxes = [] } = before.value
  const index = boxes.findIndex((one) => one.provider === box.provider && one.architecture === box.architecture)
  const text = index === -1 ? appended(source.text, box) : replaced(source.text, index, box)
  const after = readCourseFile({ ...source, text })
  const wanted = { ...before.value, boxes: index === -1 ? [...boxes, box] : boxes.with(index, box) }
  if (after.ok && isDeepStrictEqual(after.value, wanted)) return text
  throw callError('box-not-listed', { file: source.file, entry: inOneLine(box) })
}
