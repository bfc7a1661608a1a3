import type { CodeKind } from '../../base/text/code-kind.ts'
import type { NodeName } from '../../base/topology.ts'
import { type Cell, measureWidth, splitCells } from './cells.ts'
import { formatLink, type Link } from './link.ts'
import type { Paint, Tone } from './paint.ts'

/** A span is a piece of text in one style. The first tone is the outermost tone. */
export interface Span {
  readonly text: string
  readonly tones: readonly Tone[]
  /** The span belongs to this code block. */
  readonly code?: CodeBlock
  readonly link?: Link
}

/** A code block of a lesson keeps its text as it was written. */
export interface CodeBlock {
  readonly text: string
  readonly kind: CodeKind | undefined
  /** The block is typed on these controllers, if the lesson names them. */
  readonly machines: readonly NodeName[]
  readonly keepsGoing?: true
  /** The id identifies a block of commands in its lesson. */
  readonly id?: string
}

export type StyledRow = readonly Span[]

/** This character forces a new row. A line feed only becomes a space, or nothing between Chinese characters. */
export const hardBreak = '\u2028'

interface Glyph extends Cell {
  readonly tones: readonly Tone[]
  readonly link?: Link
}

/** A word has glyphs that stay together if they fit in a row, and the spaces after the glyphs. */
interface Word {
  readonly glyphs: Glyph[]
  width: number
  spaces: Glyph[]
}

/** These characters must not begin a row. */
const closing = new Set('，。；：、！？）」』】》〉〕］｝”’…—·％,.;:!?)]}%')
/** These characters must not end a row. */
const opening = new Set('（「『【《〈〔［｛“‘([{')

/** Tests whether a row may be broken between two glyphs that are no spaces. */
const isBreakable = (before: Glyph, after: Glyph): boolean =>
  (before.width > 1 || after.width > 1) && !closing.has(after.text) && !opening.has(before.text)

/** Turns line feeds into spaces, but removes them between wide characters, because Chinese has no spaces. */
const joinLines = (glyphs: readonly Glyph[]): Glyph[] =>
  glyphs.flatMap((glyph, index) => {
    if (glyph.text !== '\n') return [glyph]
    const isWide = (neighbour: Glyph | undefined): boolean => (neighbour?.width ?? 0) > 1
    return isWide(glyphs[index - 1]) && isWide(glyphs[index + 1]) ? [] : [{ ...glyph, text: ' ', width: 1 }]
  })

const wordsOf = (glyphs: readonly Glyph[]): Word[] => {
  const words: Word[] = []
  let previous: Glyph | undefined
  for (const glyph of glyphs) {
    const word = words.at(-1)
    if (glyph.text === ' ') {
      word?.spaces.push(glyph)
    } else if (word !== undefined && word.spaces.length === 0 && previous && !isBreakable(previous, glyph)) {
      word.glyphs.push(glyph)
      word.width += glyph.width
    } else {
      words.push({ glyphs: [glyph], width: glyph.width, spaces: [] })
    }
    previous = glyph
  }
  return words
}

const breakWords = (words: readonly Word[], columns: number): Glyph[][] => {
  const rows: Glyph[][] = [[]]
  let used = 0
  let gap: Glyph[] = []
  const newRow = (): void => {
    rows.push([])
    used = 0
    gap = []
  }
  const put = (glyphs: readonly Glyph[], width: number): void => {
    rows.at(-1)?.push(...glyphs)
    used += width
  }
  for (const { glyphs, width, spaces } of words) {
    if (used > 0 && used + gap.length + width > columns) newRow()
    put(gap, gap.length)
    for (const glyph of width <= columns ? [] : glyphs) {
      if (used > 0 && used + glyph.width > columns) newRow()
      put([glyph], glyph.width)
    }
    if (width <= columns) put(glyphs, width)
    gap = spaces
  }
  return rows
}

/** Joins neighbouring glyphs of the same style. */
const spansOf = (glyphs: readonly Glyph[]): Span[] => {
  const spans: { text: string; tones: readonly Tone[]; link?: Link }[] = []
  for (const { text, tones, link } of glyphs) {
    const last = spans.at(-1)
    if (last?.tones === tones && last.link === link) last.text += text
    else spans.push({ text, tones, ...(link === undefined ? {} : { link }) })
  }
  return spans
}

/**
 * Breaks text into rows of at most this width. Chinese breaks between characters, but no row begins with closing
 * punctuation or ends with an opening one. Other words stay whole unless they are longer than a row.
 */
export const wrapSpans = (spans: readonly Span[], columns: number): StyledRow[] => {
  const glyphs = spans.flatMap(({ text, tones, link }) =>
    // A terminal would show a tab wider than one cell.
    splitCells(text.replaceAll('\t', ' ')).map(
      (cell): Glyph => ({ ...cell, tones, ...(link === undefined ? {} : { link }) })
    )
  )
  const paragraphs: Glyph[][] = [[]]
  for (const glyph of glyphs) {
    if (glyph.text === hardBreak) paragraphs.push([])
    else paragraphs.at(-1)?.push(glyph)
  }
  return paragraphs.flatMap((paragraph) => breakWords(wordsOf(joinLines(paragraph)), columns).map(spansOf))
}

/** Breaks plain text into rows, and keeps its line feeds. */
export const wrapText = (text: string, columns: number): string[] =>
  wrapSpans([{ text: text.replaceAll('\n', hardBreak), tones: [] }], columns).map(getRowText)

export const getRowText = (row: StyledRow): string => row.map(({ text }) => text).join('')

export const getRowWidth = (row: StyledRow): number => measureWidth(getRowText(row))

/** Styles a row for the terminal. Each span sets and resets its own style, so rows can be reordered. */
export const paintRow = (row: StyledRow, paint: Paint): string =>
  row
    .map(({ text, tones, link }) => {
      const painted = tones.reduceRight((inner, tone) => paint(tone, inner), text)
      return link === undefined ? painted : formatLink(painted, link)
    })
    .join('')

/** Wraps a line, and gives each row the indentation of the line. */
export const wrapIndented = (line: string, columns: number): readonly string[] => {
  const indent = line.slice(0, line.length - line.trimStart().length)
  return wrapText(line.trimStart(), columns - indent.length).map((row) => indent + row)
}
