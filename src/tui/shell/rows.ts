import type { IBuffer, IBufferCell, IBufferLine } from '@xterm/headless'
import { splitCells } from '../../render/terminal/cells.ts'
import { toAsciiInPlace } from '../../render/terminal/paint.ts'
import type { Capabilities, ColorDepth } from '../frame/capabilities.ts'
import { type Color, toColorCode } from './colors.ts'

/** A glyph is a character, with the cells that it fills, and its style as SGR parameters. */
interface Glyph {
  text: string
  readonly width: number
  readonly style: string
}

const printableAscii = /^[ -~]*$/

/** Terminals disagree about the width of text with format characters, separators and joiners of emoji. */
const unsure = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}\p{Default_Ignorable_Code_Point}]/gu

/** A flag consists of two letters. Terminals disagree about its look and width, so the letters show instead. */
const flagLetters = /[\u{1f1e6}-\u{1f1ff}]/gu
const letterOf = (flagLetter: string): string => String.fromCodePoint((flagLetter.codePointAt(0) ?? 0) - 0x1f1e6 + 0x41)

/** Returns the text of a cell, or blanks if terminals may disagree about its width. */
const shownIn = (characters: string, width: number): string => {
  const blanks = ' '.repeat(width)
  if (characters === '') return blanks
  if (characters.length === 1 && printableAscii.test(characters)) return width === 1 ? characters : blanks
  const text = characters.replace(unsure, '').replace(flagLetters, letterOf)
  const [cell, ...others] = splitCells(text)
  return cell?.width === width && others.length === 0 ? text : blanks
}

const colorOf = (cell: IBufferCell, isBackground: boolean): Color => {
  const isRgb = isBackground ? cell.isBgRGB() : cell.isFgRGB()
  const isTable = isBackground ? cell.isBgPalette() : cell.isFgPalette()
  const value = isBackground ? cell.getBgColor() : cell.getFgColor()
  if (isRgb) return { kind: 'rgb', value }
  return isTable ? { kind: 'table', index: value } : { kind: 'default' }
}

const styleOf = (cell: IBufferCell, depth: ColorDepth): string => {
  if (cell.isAttributeDefault()) return ''
  return [
    cell.isBold() ? '1' : '',
    cell.isDim() ? '2' : '',
    cell.isItalic() ? '3' : '',
    cell.isUnderline() ? '4' : '',
    cell.isInverse() ? '7' : '',
    cell.isStrikethrough() ? '9' : '',
    toColorCode(colorOf(cell, false), false, depth),
    toColorCode(colorOf(cell, true), true, depth)
  ]
    .filter((code) => code !== '')
    .join(';')
}

/** A span has this many columns, from the left edge or from the column `left` on. */
interface Span {
  readonly columns: number
  readonly left?: number
}

const glyphsOf = (
  line: IBufferLine,
  { columns, left = 0 }: Span,
  cell: IBufferCell,
  { depth }: Capabilities
): Glyph[] => {
  const glyphs: Glyph[] = []
  const end = left + columns
  let column = left
  while (column < end) {
    line.getCell(column, cell)
    const characters = cell.isInvisible() ? '' : cell.getChars()
    const style = styleOf(cell, depth)
    const cells = cell.getWidth()
    // A wide character is followed by a cell of width 0. If that cell was overwritten, half of the character is left.
    const width = cells === 2 && column + 1 < end && line.getCell(column + 1, cell)?.getWidth() === 0 ? 2 : 1
    glyphs.push({ text: cells === width ? shownIn(characters, width) : ' '.repeat(width), width, style })
    column += width
  }
  return glyphs
}

/** Blanks the glyphs that a terminal would join with the glyph before, such as the parts of a Korean syllable. */
const keepApart = (glyphs: readonly Glyph[]): void => {
  let before = ''
  for (const glyph of glyphs) {
    const pair = before + glyph.text
    if (!printableAscii.test(pair) && glyph.text.trim() !== '' && before !== '' && splitCells(pair).length < 2) {
      glyph.text = ' '.repeat(glyph.width)
    }
    before = glyph.text.trim() === '' ? '' : glyph.text
  }
}

const painted = (glyphs: readonly Glyph[]): string => {
  let row = ''
  let shown = ''
  for (const { text, style } of glyphs) {
    if (style !== shown) {
      row += style === '' ? '\u001b[0m' : shown === '' ? `\u001b[${style}m` : `\u001b[0;${style}m`
      shown = style
    }
    row += text
  }
  return shown === '' ? row : `${row}\u001b[0m`
}

const rowOf = (line: IBufferLine, span: Span, cell: IBufferCell, capabilities: Capabilities): string => {
  const glyphs = glyphsOf(line, span, cell, capabilities)
  if (capabilities.unicode) keepApart(glyphs)
  else for (const glyph of glyphs) glyph.text = toAsciiInPlace(glyph.text)
  return painted(glyphs)
}

/** Draws rows of exactly the screen's width. Besides text, they have only styles, which each row resets at its end. */
export const drawScreen = (
  buffer: IBuffer,
  from: number,
  size: Span & { readonly rows: number },
  capabilities: Capabilities
): readonly string[] => {
  const cell = buffer.getNullCell()
  return Array.from({ length: size.rows }, (_, row) => {
    const line = buffer.getLine(from + row)
    return line === undefined ? ' '.repeat(size.columns) : rowOf(line, size, cell, capabilities)
  })
}
