import type { IUnicodeVersionProvider } from '@xterm/headless'
import xterm from '@xterm/headless'
import { measureCodePoint } from '../../render/terminal/cells.ts'
import type { Size } from '../frame/layout.ts'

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
const uiWidths: IUnicodeVersionProvider = {
  version: 'ui',
  wcwidth: measureCodePoint,
  charProperties: (codePoint, preceding) => {
    const width = measureCodePoint(codePoint)
    if (width > 0) return properties(0, width, false)
    const joins = cellsIn(preceding) > 0 && marksIn(preceding) < maxMarks
    return joins ? properties(marksIn(preceding) + 1, cellsIn(preceding), true) : properties(0, 1, false)
  }
}

/** The learner can scroll back this many lines. */
const scrollback = 1000

/** A shell sends these marks by OSC 133, when it shows a prompt, and when a command begins or ends. */
export type ShellMark = 'prompt' | 'begin' | 'end'

const marks: Readonly<Record<string, ShellMark>> = { A: 'prompt', C: 'begin', D: 'end' }

/** These commands set titles and links. The UI does not show those, and keeping them would cost memory. */
const ignoredCommands = [0, 1, 2, 8]

/** These sequences have a count of up to two thousand million. The emulator would really repeat them so often. */
const repeating = ['I', 'L', 'M', 'S', 'T', 'Z', 'b']

/** This DEC private mode shows the cursor. */
const cursorMode = 25

export interface EmulatorEvents {
  /** This callback gets the answer to a query in the output, such as the position of the cursor. */
  readonly onReply: (text: string) => void
  readonly onMark: (mark: ShellMark) => void
}

/** The emulator is a terminal in memory. Hostile output can neither escape from it nor fill the memory. */
export class Emulator {
  readonly terminal: xterm.Terminal
  #isCursorHidden = false

  constructor({ columns, rows }: Size, { onReply, onMark }: EmulatorEvents) {
    this.terminal = new xterm.Terminal({
      cols: columns,
      rows,
      scrollback,
      // Access to the buffer and to widths of characters is a proposed API.
      allowProposedApi: true,
      logLevel: 'off'
    })
    const { parser, unicode } = this.terminal
    unicode.register(uiWidths)
    unicode.activeVersion = uiWidths.version
    this.terminal.onData(onReply)
    for (const command of ignoredCommands) parser.registerOscHandler(command, () => true)
    parser.registerOscHandler(133, (text) => {
      const mark = marks[text.slice(0, 1)]
      if (mark !== undefined) onMark(mark)
      return true
    })
    for (const final of repeating) {
      parser.registerCsiHandler(
        { final },
        ([count]) => Number(count) > Math.max(this.terminal.cols, this.terminal.rows)
      )
    }
    // The emulator has no API for whether a program has hidden the cursor.
    const setHidden = (isHidden: boolean) => (): false => {
      this.#isCursorHidden = isHidden
      return false
    }
    const ofCursor = (set: () => false) => (modes: readonly (number | number[])[]) =>
      modes.includes(cursorMode) ? set() : false
    parser.registerCsiHandler({ prefix: '?', final: 'h' }, ofCursor(setHidden(false)))
    parser.registerCsiHandler({ prefix: '?', final: 'l' }, ofCursor(setHidden(true)))
    parser.registerCsiHandler({ intermediates: '!', final: 'p' }, setHidden(false))
    parser.registerEscHandler({ final: 'c' }, setHidden(false))
  }

  get isCursorHidden(): boolean {
    return this.#isCursorHidden
  }

  get isAlternate(): boolean {
    return this.terminal.buffer.active.type === 'alternate'
  }

  /** Returns the row of the cursor, with its spaces up to the cursor. */
  get cursorLine(): string {
    const { baseY, cursorX, cursorY } = this.terminal.buffer.active
    const line = this.terminal.buffer.active.getLine(baseY + cursorY)
    return (line?.translateToString(false, 0, cursorX) ?? '') + (line?.translateToString(true, cursorX).trimEnd() ?? '')
  }

  reset(): void {
    this.terminal.reset()
    this.#isCursorHidden = false
  }
}
