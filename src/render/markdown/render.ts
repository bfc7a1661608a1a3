// This module places the blocks of Markdown in rows of a terminal, so that the UI knows where each block stands.

import { Lexer, lexer, type MarkedToken, type Token, type Tokens } from 'marked'
import { type CodeKind, parseCodeInfo } from '../../base/text/code-kind.ts'
import { removeControls } from '../../base/text/control.ts'
import { withOwnCommands } from '../../i18n/invocation.ts'
import { colorCode, type Piece } from '../code-colors.ts'
import { cutText, measureWidth } from '../terminal/cells.ts'
import { type Paint, type Tone, toAscii } from '../terminal/paint.ts'
import { type CodeBlock, getRowText, paintRow, type Span, type StyledRow, wrapSpans } from '../terminal/wrap.ts'
import { highlightForTerminal, styleBlock, styleInline } from './styled-text.ts'
import { layOutAsList, layOutTable } from './table.ts'

/** Markdown is laid out on such a page. */
export interface MarkdownPage {
  /** No row is wider than this number of columns. */
  readonly columns: number
  readonly paint: Paint
  /** A screen reader gets these words around blocks, instead of lines and indentation. */
  readonly spoken?: SpokenMarks | undefined
  /** `marked` shows where a long line of code is cut. `whole` lets the terminal wrap it, so it is copied right. */
  readonly longCode?: 'marked' | 'whole'
}

/** These words stand before each kind of block, and after a block. */
export interface SpokenMarks {
  readonly heading: string
  readonly quote: string
  /** Announces a block with the controllers on which it runs, if the lesson names them. */
  readonly code: (machines: readonly string[]) => string
  readonly drawing: string
  readonly end: string
}

/** Prose is at most this wide, for legibility. Code and tables may use the whole terminal. */
const readingWidth = 88

/** Blocks are not indented if that would leave less than this width. */
const minIndentedWidth = 8

/** Lays Markdown out in rows for a terminal. */
export const renderMarkdown = (markdown: string, page: MarkdownPage): readonly string[] =>
  renderDocument(markdown, page).rows

/** Lays out one paragraph. A beginning such as `1.` or `#` has no special meaning in it. */
export const renderInline = (markdown: string, page: MarkdownPage): readonly string[] =>
  prose(styleInline(Lexer.lexInline(textFor(markdown, page)), page.paint), page).map((row) => paintRow(row, page.paint))

/** Adapts the commands in a text to this terminal, and removes the characters that the terminal cannot show. */
const textFor = (markdown: string, { paint }: MarkdownPage): string => {
  const text = removeControls(withOwnCommands(markdown))
  return paint.unicode ? text : toAscii(text)
}

/** A placed code block knows its first and last row. */
export interface PlacedCode extends CodeBlock {
  readonly first: number
  readonly last: number
}

/** Lays Markdown out in rows, and lists its code blocks in reading order. */
export const renderDocument = (
  markdown: string,
  page: MarkdownPage
): { readonly rows: readonly string[]; readonly code: readonly PlacedCode[] } => {
  const rows = blocks(lexer(textFor(markdown, page)), page)
  const places = new Map<CodeBlock, PlacedCode>()
  for (const [index, row] of rows.entries()) {
    const block = row.find(({ code }) => code !== undefined)?.code
    if (block === undefined) continue
    places.set(block, { ...block, first: places.get(block)?.first ?? index, last: index })
  }
  return { rows: rows.map((row) => paintRow(row, page.paint)), code: [...places.values()] }
}

/** Stacks blocks, with an empty row between them except in a tight list. */
const blocks = (tokens: readonly Token[], page: MarkdownPage, isTight = false): StyledRow[] =>
  // No extension of marked adds other tokens.
  (tokens as readonly MarkedToken[])
    .map((token) => block(token, page))
    .filter((rows) => rows.length > 0)
    .flatMap((rows, index) => (index > 0 && !isTight ? [[], ...rows] : rows))

const block = (token: MarkedToken, page: MarkdownPage): StyledRow[] => {
  switch (token.type) {
    case 'heading':
      return prose([{ text: page.spoken?.heading ?? '', tones: [] }, ...styleBlock(token, page.paint)], page)
    case 'paragraph':
      return prose(styleBlock(token, page.paint), page)
    case 'text':
      return prose(styleInline([token], page.paint), page)
    case 'list':
      return list(token, page)
    case 'code':
      return code({ kind: undefined, machines: [], ...parseCodeInfo(token.lang ?? ''), text: token.text }, page)
    case 'blockquote': {
      if (page.spoken !== undefined) return announced(page.spoken.quote, blocks(token.tokens, page), page.spoken)
      const bar: Span = { text: page.paint.unicode ? '│ ' : '| ', tones: ['quiet'] }
      return beside(bar, bar, page, (inner) => blocks(token.tokens, inner))
    }
    case 'table': {
      const cells = [token.header, ...token.rows].map((row) => row.map((cell) => styleInline(cell.tokens, page.paint)))
      return page.spoken === undefined
        ? layOutTable(cells, page.columns, lineOf(page))
        : layOutAsList(cells, page.columns)
    }
    case 'hr':
      return page.spoken === undefined ? [rule(page)] : []
    case 'html':
      return prose(styleBlock(token, page.paint), page).filter((row) => row.length > 0)
    default:
      return []
  }
}

const prose = (spans: readonly Span[], { columns }: MarkdownPage): StyledRow[] =>
  wrapSpans(spans, Math.min(columns, readingWidth))

const list = ({ items, ordered, start, loose }: Tokens.List, page: MarkdownPage): StyledRow[] => {
  const first = typeof start === 'number' ? start : 1
  const bullets = items.map(({ task, checked }, index) => {
    if (task) return checked === true ? '[x] ' : '[ ] '
    return ordered ? `${first + index}. ` : '- '
  })
  const width = Math.max(...bullets.map((bullet) => bullet.length))
  const rest: Span = { text: ' '.repeat(width), tones: [] }
  return items.flatMap((item, index) => {
    const bullet: Span = { text: (bullets[index] ?? '').padStart(width), tones: [] }
    const content = item.tokens.filter(({ type }) => type !== 'checkbox')
    const rows = beside(bullet, rest, page, (inner) => blocks(content, inner, !item.loose))
    return loose && index > 0 ? [[], ...rows] : rows
  })
}

/** With `always: false`, the lines of a code block are drawn only if there are no colours. */
interface CodeStyle {
  readonly tones: readonly Tone[]
  readonly lines?: { readonly of: 'strokes' | 'dots'; readonly always: boolean }
}

const typedStyle: CodeStyle = { tones: ['accent'], lines: { of: 'strokes', always: false } }
const printedStyle: CodeStyle = { tones: [], lines: { of: 'dots', always: true } }
const styles: Readonly<Record<CodeKind, CodeStyle>> = {
  sh: typedStyle,
  host: typedStyle,
  output: printedStyle,
  file: printedStyle,
  diagram: { tones: [] }
}

/** Code begins at the left edge, so that it can be copied. Only lines that do not fit are cut. */
const code = (block: CodeBlock, page: MarkdownPage): StyledRow[] => {
  const { tones, lines } = block.kind === undefined ? typedStyle : styles[block.kind]
  const text = block.text.split('\n').map(withoutTabs).join('\n')
  const pieces =
    page.paint.color && page.spoken === undefined
      ? colorCode(text, block.kind, tones, highlightForTerminal)
      : [{ text, tones }]
  const rows = linesOf(pieces)
    .flatMap((line) => codeRows(line, page))
    .map((row): StyledRow => row.map((piece) => ({ ...piece, code: block })))
  if (page.spoken !== undefined) {
    return announced(
      block.kind === 'diagram' ? page.spoken.drawing : page.spoken.code(block.machines),
      rows,
      page.spoken
    )
  }
  if (lines === undefined || (page.paint.color && !lines.always)) return rows
  const line = rule(page, lines.of === 'dots' ? dotOf(page) : lineOf(page))
  return [line, ...rows, line]
}

/** This sign ends a row of code that goes on in the next row. */
export const continuesSign = '↩'

const codeRows = (line: readonly Piece[], { columns, longCode }: MarkdownPage): (readonly Piece[])[] => {
  const text = getRowText(line)
  if (longCode === 'whole') return [line]
  if (longCode === undefined || measureWidth(text) <= columns) return cutPieces(line, cutText(text, columns))
  const sign: Piece = { text: continuesSign, tones: ['warning'] }
  return cutPieces(line, cutText(text, columns - 1)).map((row, index, rows) =>
    index < rows.length - 1 ? [...row, sign] : row
  )
}

/** Puts words for a screen reader before and after rows. */
const announced = (what: string, rows: readonly StyledRow[], { end }: SpokenMarks): StyledRow[] => [
  wordRow(what),
  ...rows,
  wordRow(end)
]

const wordRow = (text: string): StyledRow => [{ text, tones: ['quiet'] }]

/** Splits the pieces of a block into lines. */
const linesOf = (pieces: readonly Piece[]): Piece[][] => {
  const lines: Piece[][] = [[]]
  for (const { text, tones } of pieces) {
    const [first, ...others] = text.split('\n').map((part): Piece => ({ text: part, tones }))
    if (first !== undefined) lines.at(-1)?.push(first)
    lines.push(...others.map((part) => [part]))
  }
  return lines
}

/** Splits the pieces of a line into rows, at the same places as its text. */
const cutPieces = (pieces: readonly Piece[], rows: readonly string[]): Piece[][] => {
  let start = 0
  return rows.map((row) => {
    const [from, to] = [start, start + row.length]
    start = to
    let end = 0
    return pieces.flatMap(({ text, tones }) => {
      const at = end
      end += text.length
      const shown = text.slice(Math.max(0, from - at), Math.max(0, to - at))
      return shown === '' ? [] : [{ text: shown, tones }]
    })
  })
}

/** Replaces tabs by spaces up to the next multiple of eight, as in a terminal. */
const withoutTabs = (line: string): string =>
  line.split('\t').reduce((before, after) => before + ' '.repeat(8 - (measureWidth(before) % 8)) + after)

const lineOf = ({ paint }: MarkdownPage): string => (paint.unicode ? '─' : '-')

const dotOf = ({ paint }: MarkdownPage): string => (paint.unicode ? '·' : '.')

const rule = (page: MarkdownPage, sign = lineOf(page)): StyledRow => [
  { text: sign.repeat(Math.min(page.columns, readingWidth)), tones: ['quiet'] }
]

/** Renders blocks with `first` before the first row and `rest` before the others. */
const beside = (
  first: Span,
  rest: Span,
  page: MarkdownPage,
  render: (inner: MarkdownPage) => StyledRow[]
): StyledRow[] => {
  const columns = page.columns - measureWidth(first.text)
  if (columns < minIndentedWidth) return [[first], ...render(page)]
  const rows = render({ ...page, columns })
  return (rows.length === 0 ? [[]] : rows).map((row, index) =>
    row.length === 0 && index > 0 ? row : [index === 0 ? first : rest, ...row]
  )
}
