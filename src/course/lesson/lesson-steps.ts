// This module turns a lesson into the steps that a learner takes, page by page.

import { parseCodeInfo } from '../../base/text/code-kind.ts'
import type { NodeName } from '../../base/topology.ts'
import type { CourseLab } from '../course.ts'
import { addBlockIds } from './block-ids.ts'
import { type Action, type BlockOptions, parseInstruction } from './instructions.ts'
import { findCodeBlocks, readLessonText, sectionHeading, splitLessonLines } from './lesson.ts'

/** This step is a block for a controller's shell. Its text still has its variables, and the answers in its gaps. */
export interface BlockStep extends Omit<BlockOptions, 'skip'> {
  readonly kind: 'block'
  /** `addBlockIds` makes this id. A line that is typed by hand has no id. */
  readonly id?: string
  /** The list is empty if the learner chooses the controller. */
  readonly nodes: readonly NodeName[]
  readonly text: string
  readonly keepsGoing: boolean
}

export type Step = { readonly line: number } & (
  | BlockStep
  | { readonly kind: 'host'; readonly text: string; readonly fails?: string }
  | { readonly kind: 'skip'; readonly reason: string }
  /** `file` is the text of the last `file` block on the page, for a script that uses it. */
  | (Action & { readonly file?: string })
)

export interface Page {
  readonly heading: string
  readonly task?: string
  readonly steps: readonly Step[]
  /** These checks of the page's task pass only at the end of the next task. */
  readonly later: readonly string[]
}

export interface LessonSteps {
  readonly pages: readonly Page[]
  /** The instructions on these lines are not understood. */
  readonly malformed: readonly number[]
  /** The instructions on these lines are for a block, but no block follows. */
  readonly withoutBlock: readonly number[]
}

type Item = { readonly line: number } & (
  | { readonly kind: 'heading'; readonly heading: string; readonly task: string | undefined }
  | { readonly kind: 'comment'; text: string }
  | { readonly kind: 'code'; readonly info: string; readonly text: string }
)

const listItems = (markdown: string): readonly Item[] => {
  const items: Item[] = []
  for (const [index, { text, inCode, instruction }] of splitLessonLines(markdown).entries()) {
    const last = items.at(-1)
    const { heading, task } = (inCode ? undefined : sectionHeading.exec(text)?.groups) ?? {}
    if (instruction === 'begins') items.push({ kind: 'comment', text, line: index + 1 })
    else if (instruction === 'continues' && last?.kind === 'comment') last.text += `\n${text}`
    else if (heading !== undefined) items.push({ kind: 'heading', heading, task, line: index + 1 })
  }
  const blocks = findCodeBlocks(addBlockIds(markdown)).map((block): Item => ({ kind: 'code', ...block }))
  return [...items, ...blocks].sort((first, second) => first.line - second.line)
}

/** @returns undefined for a block that is only read */
const stepOfBlock = (
  { info, text, line }: Extract<Item, { kind: 'code' }>,
  { skip, ...options }: BlockOptions
): Step | undefined => {
  const code = parseCodeInfo(info)
  if (code?.kind !== 'sh' && code?.kind !== 'host') return undefined
  if (skip !== undefined) return { kind: 'skip', reason: skip, line }
  if (code.kind === 'host') return { kind: 'host', text, line, ...options }
  const { id, machines: nodes, keepsGoing = false } = code
  return { kind: 'block', ...(id && { id }), nodes, text, keepsGoing, line, ...options }
}

export const parseSteps = (markdown: string): LessonSteps => {
  const malformed: number[] = []
  const withoutBlock: number[] = []
  const items = listItems(markdown)
  const starts = [-1, ...items.flatMap(({ kind }, at) => (kind === 'heading' ? at : []))]
  const pages = starts.map((start, index): Page => {
    const steps: Step[] = []
    const later: string[] = []
    let pending: { readonly options: BlockOptions; readonly line: number } | undefined
    let file = ''
    for (const item of items.slice(start + 1, starts[index + 1])) {
      const { line } = item
      if (item.kind === 'code') {
        if (parseCodeInfo(item.info)?.kind === 'file') file = item.text
        const step = stepOfBlock(item, pending?.options ?? {})
        if (step === undefined) continue
        steps.push(step)
        pending = undefined
      } else if (item.kind === 'comment') {
        const instruction = parseInstruction(item.text)
        if (instruction === undefined) malformed.push(line)
        else if (instruction.kind === 'later') later.push(...instruction.checks)
        else if (instruction.kind === 'options')
          pending = { options: { ...pending?.options, ...instruction.options }, line }
        else steps.push({ ...instruction, line, ...(instruction.text.includes('BLOCK') && { file }) })
      }
    }
    if (pending !== undefined) withoutBlock.push(pending.line)
    const first = items[start]
    const { heading = '', task = undefined } = first?.kind === 'heading' ? first : {}
    return { heading, ...(task !== undefined && { task }), steps, later }
  })
  return { pages, malformed, withoutBlock }
}

/** All languages have the same blocks. The instructions are in the English lesson, or in the only lesson. */
export const readPages = async (lab: CourseLab): Promise<readonly Page[]> =>
  parseSteps(await readLessonText(lab, 'en')).pages
