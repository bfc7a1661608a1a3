import { eastAsianWidth } from 'get-east-asian-width'

const printableAscii = /^[ -~]*$/
/**
 * In these ranges, each code point is a character of its own: Latin, Chinese and their punctuation, arrows, lines.
 * Other text needs Intl.Segmenter, whose tables take 100 ms to load. Most commands never need the tables.
 */
const simple =
  /^[ -~\u00a1-\u00ac\u00ae-\u02ff\u2010-\u2027\u2039-\u203a\u2190-\u21ff\u2500-\u25ff\u2713-\u2718\u3001-\u3029\u4e00-\u9fff\uff01-\uff5e]*$/

/** Combining marks, format characters and control characters have no width. */
const invisible = /^[\p{Mn}\p{Me}\p{Cf}\p{Cc}\p{Default_Ignorable_Code_Point}]$/u
/** This pattern matches a joined emoji, or a character with the emoji variation selector. */
const composedEmoji = /\u200d\p{Extended_Pictographic}|.\ufe0f/u
/** The escape sequences of colours and links have no width. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: escape sequences are what is looked for
const sequences = /\u001b\[[0-9:;]*m|\u001b\][^\u0007\u001b]*(?:\u0007|\u001b\\)/g

let graphemes: Intl.Segmenter | undefined

/** Splits a text into characters as a reader counts them (grapheme clusters). */
const charactersOf = (text: string): readonly string[] => {
  if (simple.test(text)) return Array.from(text)
  graphemes ??= new Intl.Segmenter(undefined, { granularity: 'grapheme' })
  return Array.from(graphemes.segment(text), ({ segment }) => segment)
}

const widthOfCodePoint = (character: string): number => eastAsianWidth(character.codePointAt(0) ?? 0)

/** Returns the width of a single code point in terminal cells. */
export const measureCodePoint = (codePoint: number): 0 | 1 | 2 => {
  if (codePoint >= 0x20 && codePoint < 0x7f) return 1
  return invisible.test(String.fromCodePoint(codePoint)) ? 0 : eastAsianWidth(codePoint)
}

const widthOfCharacter = (character: string): number => {
  if (character.length === 1 && printableAscii.test(character)) return 1
  if (composedEmoji.test(character)) return 2
  const [first, ...others] = Array.from(character).filter((part) => !invisible.test(part))
  if (first === undefined) return 0
  const width = widthOfCodePoint(first)
  // Code points after a wide code point combine with it, as parts of Hangul syllables and skin tones do.
  return width > 1 ? width : others.reduce((sum, part) => sum + widthOfCodePoint(part), width)
}

/** Returns the width of a text in terminal cells. Escape sequences of colours and links count nothing. */
export const measureWidth = (text: string): number => {
  const plain = text.includes('\u001b') ? text.replace(sequences, '') : text
  if (printableAscii.test(plain)) return plain.length
  return charactersOf(plain).reduce((sum, character) => sum + widthOfCharacter(character), 0)
}

/** A cell is one character as a reader counts it. */
export interface Cell {
  readonly text: string
  /** The width is in terminal cells. */
  readonly width: number
}

/** Splits a text without control characters into its characters. */
export const splitCells = (text: string): readonly Cell[] =>
  charactersOf(text).map((character) => ({ text: character, width: widthOfCharacter(character) }))

/** Cuts a text into pieces of at most this width, at any character. */
export const cutText = (text: string, columns: number): string[] => {
  const pieces: string[] = []
  let piece = ''
  let used = 0
  for (const cell of splitCells(text)) {
    if (piece !== '' && used + cell.width > columns) {
      pieces.push(piece)
      piece = ''
      used = 0
    }
    piece += cell.text
    used += cell.width
  }
  return [...pieces, piece]
}

const ellipsis = '…'

/** Shortens a text to this width. A shortened text ends with an ellipsis. */
export const fitText = (text: string, columns: number): string => {
  if (measureWidth(text) <= columns) return text
  if (columns < 1) return ''
  const [kept = ''] = cutText(text, columns - 1)
  return `${measureWidth(kept) < columns ? kept : ''}${ellipsis}`
}

/** Works like `fitText`, but keeps the end of the text. */
export const fitEnd = (text: string, columns: number): string => {
  const reversed = (some: string): string => charactersOf(some).toReversed().join('')
  return measureWidth(text) <= columns ? text : reversed(fitText(reversed(text), columns))
}

/** Shortens or pads a text to exactly this width. */
export const fitExactly = (text: string, columns: number): string => {
  const fitted = fitText(text, columns)
  return fitted + ' '.repeat(Math.max(0, columns - measureWidth(fitted)))
}
