import { type NodeName, nodeNames } from '../../base/topology.ts'
import { listFailures, type PlacedRun } from '../../course/lesson/failures.ts'
import { parseHostCalls } from '../../course/lesson/host-calls.ts'
import { withPlainCommands } from '../../i18n/invocation.ts'
import type { Messages } from '../../i18n/messages.ts'
import { type MarkdownPage, type PlacedCode, renderDocument } from '../../render/markdown/render.ts'
import { fitText, measureWidth } from '../../render/terminal/cells.ts'
import type { Tone } from '../../render/terminal/paint.ts'
import type { HostCall } from '../frame/host-block.ts'
import { codeSign, horizontal, outcomeIcons } from '../frame/theme.ts'
import type { LabState } from './lab-state.ts'

/** The rows are rendered Markdown. The code in them can be typed or copied. */
export interface RowsWithCode {
  readonly rows: readonly string[]
  readonly code: readonly PlacedCode[]
}

type Words = Messages['tui']['code']

export const renderWithCode = (markdown: string, page: MarkdownPage, words: Words): RowsWithCode => {
  const document = renderDocument(markdown, page)
  const code = document.code.filter(({ kind }) => kind === 'sh' || kind === 'host' || kind === 'file')
  const rows = [...document.rows]
  // Two blocks may have only one row between them. That row belongs to the name of the second block.
  for (const block of code.toReversed())
    if (block.kind !== 'file') drawFrame(rows, block, placeOf(block, words), 'quiet', page)
  return { rows, code }
}

/** Identifies a block in a lesson. Its index is not enough, because the last hint adds blocks. */
export const makeBlockKey = (section: number, index: number, { text }: PlacedCode): string =>
  `${section} ${index} ${text}`

/** The state lists the controllers on which something has happened with a block. */
export interface BlockState {
  /** The command log says that the block has run there, whether it has failed or not. */
  readonly runOn: readonly NodeName[]
  readonly failedOn: readonly NodeName[]
  /** The block need not be typed there again: it has run without a failure, or the command log lacks it so far. */
  readonly typedOn: readonly NodeName[]
}

export const listBlockStates = (
  code: readonly PlacedCode[],
  runs: readonly PlacedRun[],
  state: Pick<LabState, 'section' | 'typedOn'>
): readonly BlockState[] => {
  const failures = listFailures(runs)
  return code.map((block, index) => {
    const nodesOf = (all: readonly PlacedRun[]): readonly NodeName[] =>
      nodeNames.filter((node) =>
        all.some((run) => run.node === node && run.block !== undefined && run.block.id === block.id)
      )
    const [runOn, failedOn] = [nodesOf(runs), nodesOf(failures)]
    const typed = [...runOn, ...(state.typedOn[makeBlockKey(state.section, index, block)] ?? [])]
    return { runOn, failedOn, typedOn: nodeNames.filter((node) => typed.includes(node) && !failedOn.includes(node)) }
  })
}

/** The lines above and below code are at most this long. */
const maxLineLength = 88

/** Lists the calls of a block for the lab host, if the block has only commands that the UI may run. */
export const listHostCalls = ({ kind, text }: PlacedCode): readonly HostCall[] | undefined => {
  const lines = text.split('\n').filter((line) => !/^\s*(?:#|$)/.test(line))
  const calls = kind === 'host' ? parseHostCalls(withPlainCommands(text)) : undefined
  return calls?.map((args, index) => ({ line: lines[index] ?? '', args }))
}

const placeOf = (block: PlacedCode, words: Words): string => {
  const { kind, machines } = block
  if (kind === 'host') return listHostCalls(block) ? words.onHost.place : words.host
  return machines.length === nodeNames.length ? words.each : machines.join(', ')
}

/**
 * Draws lines in place of the empty rows above and below code, so they cost no room. The upper line names the machines.
 * The rows of the code have no other text, so that the code can be copied.
 */
const drawFrame = (
  rows: string[],
  { first, last }: PlacedCode,
  name: string,
  tone: Tone,
  { columns, paint }: MarkdownPage
): void => {
  if (paint.spoken) return
  const width = Math.min(columns, maxLineLength)
  const isFree = (row: string | undefined): boolean => row?.trim() === '' || (row !== undefined && /^[─-]+$/.test(row))
  const title = name === '' ? '' : ` ${fitText(name, width - 6)} `
  const above = `${horizontal.repeat(2)}${title}`
  if (isFree(rows[first - 1])) {
    const line = horizontal.repeat(Math.max(0, width - measureWidth(above)))
    rows[first - 1] = paint(tone, horizontal.repeat(2)) + paint('strong', title) + paint(tone, line)
  }
  if (isFree(rows[last + 1])) rows[last + 1] = paint(tone, horizontal.repeat(width))
}

const numbersOf = (nodes: readonly NodeName[]): readonly number[] => nodes.map((node) => nodeNames.indexOf(node) + 1)

/**
 * Shows the chosen block in bold between bright lines. The upper line has a sign, and says where the block was typed. A
 * tick would look like a check that has passed. The line above any block says where the block has failed.
 */
export const markChosenCode = (
  { rows, code }: RowsWithCode,
  chosen: number | undefined,
  states: readonly BlockState[],
  page: MarkdownPage,
  words: Words
): readonly string[] => {
  const { first = 0, last = -1 } = code[chosen ?? -1] ?? {}
  const shown = rows.map((row, index) => (index < first || index > last ? row : page.paint('strong', row)))
  // Two blocks may share a line, which the second block gets.
  for (const [index, block] of code.entries()) {
    const { typedOn = [], failedOn = [] } = states[index] ?? {}
    const isChosen = index === chosen
    if (!isChosen && failedOn.length === 0) continue
    const failed = failedOn.length === 0 ? '' : `${outcomeIcons.fail.sign} ${words.failedOn(numbersOf(failedOn))}`
    // A screen reader has no lines, but a row that announces the block.
    if (page.paint.spoken && failedOn.length > 0) shown[block.first - 1] += ` ${words.failedOn(numbersOf(failedOn))}`
    // The quiet lines give way to bright lines, except the line that names the controllers of the next block.
    const isOfNext = code.some(
      (next) => next.first === block.last + 2 && next.kind !== 'file' && placeOf(next, words) !== ''
    )
    for (const line of [block.first - 1, ...(isOfNext ? [] : [block.last + 1])])
      if (/[─·.-]{2}/.test(shown[line] ?? '')) shown[line] = ''
    const typed = isChosen && typedOn.length > 0 ? words.typedOn(numbersOf(typedOn)) : ''
    const name = fitText(
      [placeOf(block, words), failed, typed].filter(Boolean).join(' '),
      Math.min(page.columns, maxLineLength) - 8
    )
    drawFrame(
      shown,
      block,
      isChosen ? `${name} ${codeSign}`.trim() : name,
      failedOn.length > 0 ? 'bad' : 'accent',
      page
    )
  }
  return shown
}

/** Picks the index of the next block. If no chosen block is in view, the first block in view is picked. */
export const pickCode = (
  code: readonly PlacedCode[],
  chosen: number | undefined,
  by: number,
  view: { readonly scroll: number; readonly rows: number }
): number | undefined => {
  if (code.length === 0) return undefined
  const before = chosen === undefined ? undefined : code[chosen]
  const isInView = ({ first, last }: PlacedCode): boolean => last >= view.scroll && first < view.scroll + view.rows
  if (chosen !== undefined && before !== undefined && isInView(before)) {
    return Math.max(0, Math.min(chosen + by, code.length - 1))
  }
  const next = code.findIndex(({ first }) => first >= view.scroll)
  return next === -1 ? code.length - 1 : next
}
