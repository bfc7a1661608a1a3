// This module shows a learner's screen without Ink, which would turn the watcher's keys into names and lose some.

import type { ReadStream, WriteStream } from 'node:tty'
import { getWindowSize } from '../../base/own-process/window-size.ts'
import { pause } from '../../base/pause.ts'
import type { DeskScreen, NoScreen, ScreenWatch, Typing } from '../../class/room/screen.ts'
import type { Messages } from '../../i18n/messages.ts'
import { fitText } from '../../render/terminal/cells.ts'
import { type Paint, toAsciiInPlace } from '../../render/terminal/paint.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { detectDepth } from '../shell/colors.ts'
import { ScreenCopy, type Viewport } from './screen-copy.ts'

export interface WatchOptions {
  readonly watch: ScreenWatch
  readonly student: string
  readonly messages: Messages
  readonly paint: Paint
  readonly signal: AbortSignal
}

interface Terminal {
  readonly stdin: ReadStream
  readonly stdout: WriteStream
}

/** With `ended`, the learner has ended the typing. Keys that are still meant for the learner's shell do nothing. */
type Mode = Typing | 'ended'

/** Two copies of the screen are this many milliseconds apart. */
const period = 250

const ctrlG = '\u0007'

const wantsToLeave = (keys: string): boolean => keys === '\u001b' || keys.includes('q') || keys.includes('\u0003')

/** An arrow key moves the view by these columns and rows. */
const moves: Readonly<Record<string, readonly [number, number]>> = { A: [0, -5], B: [0, 5], C: [20, 0], D: [-20, 0] }

// biome-ignore lint/suspicious/noControlCharactersInRegex: arrow keys begin with ESC
const arrowKeys = /\u001b\[([A-DHF])/g

/** A desk can only answer a request, and cannot take the watcher's keyboard by itself. */
const followDesk = (mode: Mode, typing: Typing): Mode => {
  if (mode === 'asked') return typing
  return mode === 'allowed' && typing !== 'allowed' ? 'ended' : mode
}

const within = (value: number, most: number): number => Math.max(0, Math.min(value, most))

class WatchView {
  readonly #options: WatchOptions
  readonly #stdout: WriteStream
  readonly #copy = new ScreenCopy()
  #screen: DeskScreen | NoScreen | undefined
  #mode: Mode = 'off'
  /** The arrow keys have moved the view to this corner. Without a corner, the view follows the cursor. */
  #corner: Pick<Viewport, 'left' | 'top'> | undefined
  #drawn: readonly string[] = []
  #wakeUp = new AbortController()
  #isOver = false

  constructor(options: WatchOptions, stdout: WriteStream) {
    this.#options = options
    this.#stdout = stdout
  }

  /** @returns false if the desk has stopped answering */
  async follow(): Promise<boolean> {
    const { watch, signal } = this.#options
    this.redraw()
    while (!this.#isOver && !signal.aborted) {
      this.#wakeUp = new AbortController()
      const before = this.#mode
      const screen = await watch.read()
      if (screen === 'silent') return false
      if (typeof screen !== 'string') await this.#copy.load(screen)
      this.#screen = screen
      // This answer may be older than the watcher's last key.
      if (before === this.#mode) this.#mode = followDesk(before, typeof screen === 'string' ? 'off' : screen.typing)
      this.#draw()
      await pause(period, AbortSignal.any([signal, this.#wakeUp.signal])).catch(() => undefined)
    }
    return true
  }

  onKeys(chunk: Buffer | string): void {
    const { watch } = this.#options
    const text = chunk.toString()
    const screen = typeof this.#screen === 'object' ? this.#screen : undefined
    if (text.includes(ctrlG)) {
      const isAsking = this.#mode === 'off' && screen?.isLoggedIn === true
      this.#mode = isAsking ? 'asked' : 'off'
      void (isAsking ? watch.askToType() : watch.stopTyping())
    } else if (this.#mode === 'allowed') {
      this.#corner = undefined
      void watch.type(Buffer.from(screen?.hasApplicationKeys ? text.replace(arrowKeys, '\u001bO$1') : chunk))
    } else if (this.#mode !== 'ended' && wantsToLeave(text)) this.#isOver = true
    else if (screen !== undefined) {
      for (const [, arrow = ''] of text.matchAll(arrowKeys)) {
        const [{ left, top }, [right, down] = [0, 0]] = [this.#viewport(screen), moves[arrow]]
        this.#corner = { left: left + right, top: top + down }
      }
    }
    this.#wakeUp.abort()
  }

  redraw(): void {
    this.#drawn = []
    this.#draw()
  }

  #viewport(screen: DeskScreen): Viewport {
    const window = getWindowSize(this.#stdout)
    const [columns, rows] = [Math.min(screen.columns, window.columns), within(screen.rows, window.rows - 1)]
    const { x = 0, y = 0 } = screen.cursor ?? {}
    const { left, top } = this.#corner ?? { left: x + 1 - columns, top: y + 1 - rows }
    return { columns, rows, left: within(left, screen.columns - columns), top: within(top, screen.rows - rows) }
  }

  #draw(): void {
    const { student, messages, paint } = this.#options
    const words = messages.class.watch
    const { columns, rows } = getWindowSize(this.#stdout)
    const screen = this.#screen
    const own = (text: string): string => (paint.unicode ? text : toAsciiInPlace(text))
    let body: readonly string[] = []
    let foot: string = words.modes.off(student)
    let cursor = ''
    if (typeof screen === 'object') {
      const view = this.#viewport(screen)
      body = this.#copy.rowsIn(view, { depth: detectDepth(paint, this.#stdout), unicode: paint.unicode })
      const isCut = view.columns < screen.columns || view.rows < screen.rows
      const state = screen.isLoggedIn || this.#mode !== 'off' ? words.modes[this.#mode] : words.loggedOut
      foot = [state(student), ...(isCut && this.#mode !== 'allowed' ? [words.cut(screen)] : [])].join('  ')
      const [x, y] = [(screen.cursor?.x ?? -1) - view.left, (screen.cursor?.y ?? -1) - view.top]
      if (x >= 0 && x < view.columns && y >= 0 && y < view.rows) cursor = `\u001b[${y + 1};${x + 1}H\u001b[?25h`
    } else if (screen !== undefined) body = wrapText(words.noScreen[screen](student), columns).map(own)
    const lines = Array.from({ length: rows - 1 }, (_, row) => body[row] ?? '')
    lines.push(paint('found', own(fitText(foot, columns - 1))))
    const changed = lines.flatMap((line, row) =>
      line === this.#drawn[row] ? [] : `\u001b[${row + 1}H\u001b[2K${line}`
    )
    if (changed.length > 0 || cursor !== this.#drawn[rows])
      this.#stdout.write(`\u001b[?25l${changed.join('')}${cursor}`)
    this.#drawn = [...lines, cursor]
  }
}

/** Shows the screen until the watcher leaves or the signal aborts. @returns false if the desk stops answering */
export const openWatchView = async (options: WatchOptions, { stdin, stdout }: Terminal = process): Promise<boolean> => {
  const view = new WatchView(options, stdout)
  const onKeys = (chunk: Buffer | string): void => view.onKeys(chunk)
  const onResize = (): void => view.redraw()
  stdin.setRawMode(true)
  stdin.on('data', onKeys).resume().ref()
  stdout.on('resize', onResize).write('\u001b[?1049h')
  try {
    return await view.follow()
  } finally {
    stdout.off('resize', onResize).write('\u001b[?25h\u001b[?1049l')
    stdin.off('data', onKeys).pause().setRawMode(false)
    await options.watch.leave()
  }
}
