// This module lays a failure out for a terminal. The command line and the UI show the same rows.

import type { Messages } from '../../i18n/messages.ts'
import { cutText, measureWidth } from '../../render/terminal/cells.ts'
import type { Paint } from '../../render/terminal/paint.ts'
import { paintRow, type Span, wrapSpans, wrapText } from '../../render/terminal/wrap.ts'
import type { Failure, FailureBlock, Statement } from './failure.ts'
import { type ListingRow, listLines } from './listing.ts'

export interface FailurePage {
  readonly messages: Messages
  readonly columns: number
  readonly paint: Paint
  /** A pane cuts a long command into rows. Elsewhere the terminal does that, so that the command can be pasted. */
  readonly isPane?: boolean
}

const spaces = (count: number): string => ' '.repeat(Math.max(0, count))

/** Breaks a line after a space or a comma if possible. Every character is kept, so that a mark stays in place. */
const breakLine = (text: string, columns: number): readonly string[] => {
  const [piece = ''] = cutText(text, columns)
  if (piece === text) return [text]
  const words = /^.*[ ,]/.exec(piece)?.[0] ?? ''
  const row = words.length > piece.length / 2 ? words : piece
  return [row, ...breakLine(text.slice(row.length), columns)]
}

const listingRows = (listing: readonly ListingRow[], { columns, paint, messages }: FailurePage): readonly string[] => {
  const gutter = Math.max(...listing.map(({ label }) => measureWidth(label)))
  const margin = (label: string): string => paint('quiet', ` ${spaces(gutter - measureWidth(label))}${label} | `)
  return listing.flatMap(({ label, text, mark, isAside }) => {
    if (paint.spoken) {
      const marked = mark && text.slice(...mark).trim()
      return wrapText([label, text, marked && messages.check.report.marked(marked)].filter(Boolean).join(' '), columns)
    }
    const pieces = breakLine(text, Math.max(10, columns - gutter - 5))
    return pieces.flatMap((piece, at) => {
      const row = margin(at === 0 ? label : '') + (isAside ? paint('quiet', piece.trimEnd()) : piece.trimEnd())
      const offset = pieces.slice(0, at).join('').length
      const [from = 0, to = 0] = mark?.map((index) => Math.max(0, index - offset)) ?? []
      // A mark may stand behind the end of the line, where a word is missing.
      const marked = (at === pieces.length - 1 ? `${piece} ` : piece).slice(from, to)
      if (marked === '') return [row]
      return [
        row,
        margin('') + spaces(measureWidth(piece.slice(0, from))) + paint('bad', '^'.repeat(measureWidth(marked)))
      ]
    })
  })
}

const statementRows = ({ label, text }: Statement, page: FailurePage): readonly string[] => {
  const { messages, columns, paint, isPane } = page
  const words = messages.check.report
  const margin = Math.max(...[words.found, words.needed, words.note, words.look, words.why].map(measureWidth)) + 2
  const labelled = (rows: readonly string[]): readonly string[] =>
    rows.map(
      (row, at) =>
        (at === 0 ? paint('quiet', words[label]) + spaces(margin - measureWidth(words[label])) : spaces(margin)) + row
    )
  if (label !== 'look') return labelled(wrapText(text, Math.max(10, columns - margin)))
  if (!text.includes('\n') && measureWidth(text) <= columns - margin) return labelled([paint('accent', text)])
  const lines = text.split('\n').flatMap((line) => (isPane ? cutText(line, columns) : line))
  return [paint('quiet', words.look), ...lines.map((line) => paint('accent', line))]
}

/** Shows code in a pane as the lesson does. The text has values from a controller, so it is not read as Markdown. */
const causeRows = (text: string, { columns, paint, isPane }: FailurePage): readonly string[] => {
  const pieces = isPane ? text.split(/`([^`]+)`/) : [text]
  const spans = pieces.map((piece, at): Span => ({ text: piece, tones: [at % 2 === 1 ? 'accent' : 'strong'] }))
  return wrapSpans(spans, columns).map((row) => paintRow(row, paint))
}

const blockRows = (part: FailureBlock, page: FailurePage): readonly string[] => {
  if (part.kind === 'cause') return causeRows(part.text, page)
  if (part.kind === 'statements') return part.statements.flatMap((statement) => statementRows(statement, page))
  return [...wrapText(part.title, page.columns), ...listingRows(listLines(part, page.messages), page)]
}

/** Lays blocks out as rows. Statements stand together, and an empty row separates all other blocks. */
export const layOutFailure = (parts: readonly FailureBlock[], page: FailurePage): readonly string[] =>
  parts.flatMap((part, at) => {
    const isJoined = at === 0 || (part.kind === 'statements' && parts[at - 1]?.kind === 'statements')
    return [...(isJoined ? [] : ['']), ...blockRows(part, page)]
  })

/** Keeps only the first lines of a quotation, and counts the omitted lines. */
const shorten = (part: FailureBlock, count: number): FailureBlock =>
  'lines' in part && part.lines.length > count
    ? {
        ...part,
        lines: part.lines.slice(0, count),
        omitted:
          (part.omitted ?? 0) + part.lines.slice(count).reduce((sum, { replaces }) => sum + (replaces ? 2 : 1), 0)
      }
    : part

/** Counts the rows of the terminal, in which a long command wraps. */
export const measureHeight = (rows: readonly string[], columns: number): number =>
  rows.reduce((sum, row) => sum + (Math.ceil(measureWidth(row) / columns) || 1), 0)

/** Selects the most important blocks that fit into `rows`. The best evidence is always selected. */
export const fitFailure = (
  { parts, byImportance }: Failure,
  rows: number,
  page: FailurePage
): readonly FailureBlock[] => {
  const kept = new Map<FailureBlock, FailureBlock>()
  const list = (chosen: ReadonlyMap<FailureBlock, FailureBlock>): readonly FailureBlock[] =>
    parts.flatMap((part) => chosen.get(part) ?? [])
  for (const part of byImportance) {
    const fits = (form: FailureBlock): boolean =>
      measureHeight(layOutFailure(list(new Map(kept).set(part, form)), page), page.columns) <= rows
    const forms = [part, ...[3, 2, 1].map((count) => shorten(part, count))]
    const form = forms.find(fits) ?? (kept.size === 0 ? forms.at(-1) : undefined)
    if (form !== undefined) kept.set(part, form)
  }
  return list(kept)
}
