import type { IUnicodeVersionProvider } from '@xterm/headless'
import { cellsOfCodePoint } from '../../terminal/cells.ts'

/** No language puts more combining marks on one character. More marks would only fill the memory. */
const maxMarks = 8

/** Packs a character's properties as xterm does: whether it joins the character before, its width, and our count. */
const properties = (marks: number, width: number, joins: boolean): number => (marks << 3) | (width << 1) | Number(joins)

const cellsIn = (kept: number): number => (kept >> 1) & 3
const marksIn = (kept: number): number => kept >> 3

/**
 * This provider counts cells as the rest of the UI does. A character without width joins the character before. If there
 * is none, it fills a cell, because the emulator would otherwise lose count of its columns.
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
