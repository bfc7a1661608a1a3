// Before the UI types a block, it asks for the controller, and for the text of each gap.

import { gapMark, hasGap, splitAtGaps } from '../../base/text/code-kind.ts'
import type { NodeName } from '../../base/topology.ts'
import type { Messages } from '../../i18n/messages.ts'
import { fitEnd, fitText, measureWidth } from '../../render/terminal/cells.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import type { CodeBlock } from '../../render/terminal/wrap.ts'
import { cursorSign } from '../frame/theme.ts'

export interface KeyedBlock extends CodeBlock {
  /** The key comes from `makeBlockKey`. */
  readonly key: string
}

export type Question = { readonly block: KeyedBlock } & (
  | { readonly kind: 'node' }
  | {
      readonly kind: 'gap'
      readonly node: NodeName
      readonly answers: readonly string[]
      /** The gap with this index is asked. */
      readonly at: number
      /** The answer is an earlier answer, which typing replaces. */
      readonly isOffered: boolean
      /** Enter was pressed without an answer. */
      readonly isRefused: boolean
    }
)

export const countGaps = (text: string): number => splitAtGaps(text).length - 1

/** Gives each gap a key. Lines that differ only in numbers, such as a controller's, share their keys. */
export const listGapKeys = (text: string): readonly string[] =>
  text
    .split('\n')
    .flatMap((line) => Array.from({ length: countGaps(line) }, (_, at) => `${at} ${line.replace(/\d+/g, '').trim()}`))

export const isAnswer = (text = ''): boolean => text.trim() !== '' && !hasGap(text)

export const insertAnswers = (text: string, answers: readonly string[]): string =>
  splitAtGaps(text).reduce((before, part, index) => before + (answers[index - 1] ?? '') + part)

/** Draws the last two rows of the screen during a question, with the column of the cursor in the first row. */
export const drawQuestion = (
  question: Question,
  columns: number,
  paint: Paint,
  words: Messages['tui']['code']
): { readonly row: string; readonly keys: string; readonly cursor?: number } => {
  if (question.kind === 'node') return { row: paint('strong', fitText(words.whichNode, columns)), keys: words.nodeKeys }
  const { block, node, answers, at, isOffered, isRefused } = question
  const parts = splitAtGaps(block.text)
  const before =
    insertAnswers(parts.slice(0, at + 1).join(gapMark), answers)
      .split('\n')
      .at(-1) ?? ''
  const [after = ''] = parts
    .slice(at + 1)
    .join(gapMark)
    .split('\n')
  // The sign and its space stand before the line, and the cursor has a cell of its own.
  const room = columns - 3
  const answer = fitEnd(answers[at] ?? '', room)
  const start = fitEnd(before.replaceAll('\t', ' ').trimStart(), room - measureWidth(answer))
  const cursor = 2 + measureWidth(start + answer)
  const end = fitText(`${answer === '' ? gapMark : ' '}${after}`, columns - cursor)
  return {
    row: `${paint('accent', cursorSign)} ${start}${paint(isOffered ? 'found' : 'strong', answer)}${end}`,
    keys: isRefused ? words.emptyGap : words.gapKeys({ at: at + 1, of: parts.length - 1, node }),
    cursor
  }
}
