import type { IUnicodeVersionProvider } from '@xterm/headless'
import { cellsOfCodePoint } from '../../terminal/cells.ts'

/** No language puts more combining marks on one character. More would only fill memory. */
const maxMarks = 8

/** The properties of a character as xterm packs them: whether it joins the one before, its width, and a count of ours. */
const properties = (marks: number, width: number, joins: boolean): number => (marks << 3) | (width << 1) | Number(joins)

const cellsIn = (kept: number): number => (kept >> 1) & 3
const marksIn = (kept: number): number => kept >> 3

/**
 * Counts cells as the rest of the UI does. A character without width joins the one before. If there is none it fills a
 * cell, as the emulator would lose count of its columns otherwise.
 */
export const uiWidths: IUnicodeVersionProvider = {
  version: 'ui',
  wcwidth: cellsOfCodePoint,
  charProperties: (codePoint, preceding) => {
    const width = cellsOfCodePoint(codePoint)
    if (width > 0) return properties(0, width, false)
    const joins = cellsIn(preceding) > 0 && marksIn(preceding) < maxMarks
    return joins ? properties(marksIn(preceding) + 1, cellsIn(preceding), true) : properties(0, 1, false)
  }
}
