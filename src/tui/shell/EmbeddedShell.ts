import { QuorateError } from '../../base/errors.ts'
import type { AttachableShell, TerminalSize } from '../../base/programs/terminal.ts'
import { encodeBlock, encodePaste } from '../../render/terminal/block-keys.ts'
import { CommandReader, type SeenCommand, type TypedBlock } from '../../render/terminal/command-reader.ts'
import type { Capabilities } from '../frame/capabilities.ts'
import type { Size } from '../frame/layout.ts'
import { ChangeNotifier } from './change-notifier.ts'
import { CommandWatch } from './command-watch.ts'
import { Emulator } from './emulator.ts'
import { drawScreen } from './rows.ts'

export type ShellState =
  | { readonly kind: 'opening' }
  | { readonly kind: 'open' }
  | { readonly kind: 'ended'; readonly exitCode: number }
  /** The controller is switched off. */
  | { readonly kind: 'off' }
  | { readonly kind: 'failed'; readonly error: unknown }

/** The pane draws this screen of a shell. The screen stays the same object until something changes. */
export interface ShellScreen {
  readonly state: ShellState
  /** The screen has as many rows as the pane, each exactly as wide as the pane. */
  readonly rows: readonly string[]
  /** The cursor is undefined while it does not show. */
  readonly cursor: { readonly x: number; readonly y: number } | undefined
  /** The screen is scrolled back by this many lines. */
  readonly back: number
}

export interface EmbeddedShellOptions {
  readonly open: (size: TerminalSize, switchesOn: boolean) => Promise<AttachableShell>
  readonly size: Size
  readonly capabilities: Capabilities
  /** This callback runs when a command may have ended, so that the state of the controller may have changed. */
  readonly onCommandEnd: () => void
  readonly onSeen?: (command: SeenCommand) => void
}

/** The shell gets this TERM. The emulator supports all of it, whatever the terminal around the UI does. */
const term = 'xterm-256color'

/** If this many bytes of output wait for the emulator, the output is a flood of more than a screen. */
const flood = 16 * 1024

/** The shell is paused above the first number of waiting bytes, and goes on below the second. */
const pauseAbove = 256 * 1024
const resumeBelow = 64 * 1024

/** The emulator pauses between pieces of output, not within them. */
const pieceSize = 8 * 1024

/** The emulator answers programs' queries with this many bytes until the next key. More would fill the memory. */
const maxReplyBytes = 64 * 1024

const carriageReturn = 0x0d
const controlC = 0x03

/** This many bytes of input are kept until the shell is open, as many as a terminal keeps of a line. */
const maxEarlyInputBytes = 4096

/** An embedded shell is a login shell on one controller, with its screen. */
export class EmbeddedShell {
  readonly #options: EmbeddedShellOptions
  readonly #emulator: Emulator
  readonly #changes = new ChangeNotifier()
  readonly #commands: CommandWatch
  #reader: CommandReader | undefined
  #size: Size
  #state: ShellState = { kind: 'opening' }
  #shell: AttachableShell | undefined
  /** The openings are counted, so that the events of an earlier shell can be ignored. */
  #opening = 0
  #openedAt = 0
  #screen: ShellScreen | undefined
  #back = 0
  /** This many bytes of output wait for the emulator. */
  #waiting = 0
  #isPaused = false
  #replied = 0
  #earlyInput = Buffer.alloc(0)
  /** These keys wait behind a block that cannot be typed yet. */
  #heldInput: Buffer | undefined
  #lastInput: 'block' | 'keys' | 'line-end' = 'line-end'
  #isPastBlock = false
  #isClosed = false

  constructor(options: EmbeddedShellOptions) {
    this.#options = options
    this.#size = options.size
    this.#commands = new CommandWatch(options.onCommandEnd)
    this.#emulator = new Emulator(options.size, {
      onReply: (text) => this.#reply(text),
      onMark: (mark) => {
        this.#isPastBlock ||= mark === 'prompt'
        this.#commands.mark(mark)
      }
    })
    this.#changes.subscribe(() => {
      this.#screen = undefined
    })
    this.#open()
  }

  /** Calls the listener at most once a frame. Returns a function that ends the subscription. */
  readonly subscribe = this.#changes.subscribe

  readonly getState = (): ShellScreen => {
    this.#screen ??= this.#draw()
    return this.#screen
  }

  get state(): ShellState {
    return this.#state
  }

  /** Returns how long the shell has been open, in milliseconds. */
  get age(): number {
    return performance.now() - this.#openedAt
  }

  /** Tells whether a program runs that would end with the shell. */
  get isRunning(): boolean {
    return this.#state.kind === 'open' && (this.#commands.isInCommand || this.#emulator.isAlternate)
  }

  /** Tells whether the command line has text that has not run. A block typed now would be joined to that text. */
  get hasInput(): boolean {
    if (this.#heldInput !== undefined) return true
    if (this.#state.kind !== 'open') return this.#state.kind === 'opening' && this.#earlyInput.length > 0
    // A block's echo may still be on its way. Other keys may have been erased, or taken by a program that has ended.
    if (this.#lastInput === 'block') return true
    const line = this.#emulator.cursorLine
    // After Enter, bash may be waiting for the rest of a command, behind `>`.
    return this.#lastInput === 'line-end' ? line.startsWith('> ') : !/^$|[$#] $/.test(line)
  }

  /** Tells whether the shell has marked a new prompt since the last block, which thus has run or was discarded. */
  get isPastBlock(): boolean {
    return this.#isPastBlock
  }

  /** Tells whether a program has the whole screen, so that there is nothing to scroll back to. */
  get isFullScreen(): boolean {
    return this.#emulator.isAlternate
  }

  /** Tells whether the program has switched the arrows to application mode. */
  get wantsApplicationKeys(): boolean {
    return this.#emulator.terminal.modes.applicationCursorKeysMode
  }

  /** Tells whether the program can tell pasted lines from typed lines. */
  get takesLines(): boolean {
    return this.#emulator.terminal.modes.bracketedPasteMode
  }

  /** Opens the shell again after it has ended or could not be opened. @param switchesOn first starts the controller */
  reopen(switchesOn = false): void {
    if (this.#isClosed || this.#state.kind === 'open' || this.#state.kind === 'opening') return
    this.#emulator.reset()
    this.#open(switchesOn)
  }

  /** Sends keys, and scrolls to the end. Keys for a shell that is still opening are sent when it is open. */
  write(keys: Buffer): void {
    if (this.#heldInput === undefined) this.#send(keys)
    else this.#heldInput = Buffer.concat([this.#heldInput, keys]).subarray(0, maxEarlyInputBytes)
  }

  /** Keeps keys back until the returned function is called. */
  holdInput(): () => void {
    this.#heldInput = Buffer.alloc(0)
    return () => {
      const held = this.#heldInput
      this.#heldInput = undefined
      if (held !== undefined) this.#send(held)
    }
  }

  /** Pastes the commands of a lesson, without Enter. */
  typeBlock(commands: string, keepsGoing = false, block?: Pick<TypedBlock, 'lab' | 'id'>): void {
    this.#reader?.expect(block && { ...block, text: commands, keepsGoing })
    const stops = !keepsGoing && this.#commands.hasPromptMarks
    this.#send(Buffer.from(encodeBlock(commands, { size: this.#size, isBracketed: this.takesLines, stops })))
    this.#lastInput = 'block'
    this.#isPastBlock = false
  }

  #send(keys: Buffer): void {
    if (keys.length === 0) return
    if (this.#state.kind === 'opening') {
      this.#earlyInput = Buffer.concat([this.#earlyInput, keys]).subarray(0, maxEarlyInputBytes)
    }
    if (this.#state.kind !== 'open') return
    this.scrollToEnd()
    this.#replied = 0
    this.#lastInput = [carriageReturn, controlC].includes(keys.at(-1) ?? 0) ? 'line-end' : 'keys'
    if (keys.includes(carriageReturn)) this.#commands.lineSent()
    this.#shell?.write(keys)
  }

  /** Pastes text. Programs that support pastes do not take its line ends for Enter. */
  paste(text: string): void {
    this.write(Buffer.from(encodePaste(text, this.takesLines)))
  }

  resize(size: Size): void {
    const { columns, rows } = this.#size
    if (this.#isClosed || (size.columns === columns && size.rows === rows)) return
    this.#size = size
    this.#emulator.terminal.resize(size.columns, size.rows)
    // A terminal whose program has ended cannot be resized any more.
    if (this.#state.kind === 'open') this.#shell?.resize(size.columns, size.rows)
    // Rows of the old width must not be drawn.
    this.#changes.notifyNow()
  }

  /** Scrolls by lines, back for negative numbers. */
  scroll(by: number): void {
    const back = Math.max(0, Math.min(this.#maxBack, this.#back - by))
    if (back === this.#back) return
    this.#back = back
    this.#notify()
  }

  /** Scrolls with the wheel of a mouse. A program with the whole screen gets arrow keys instead. */
  turn(by: number): void {
    if (!this.isFullScreen) {
      this.scroll(by)
      return
    }
    const arrow = `\u001b${this.wantsApplicationKeys ? 'O' : '['}${by < 0 ? 'A' : 'B'}`
    this.write(Buffer.from(arrow.repeat(Math.abs(by))))
  }

  /** One row of the previous page stays in view. */
  scrollPage(by: -1 | 1): void {
    this.scroll(by * Math.max(1, this.#size.rows - 1))
  }

  scrollToEnd(): void {
    this.scroll(this.#back)
  }

  /** Ends the shell and all its programs. */
  close(): void {
    if (this.#isClosed) return
    this.#isClosed = true
    this.#opening += 1
    this.#changes.close()
    this.#commands.reset()
    this.#disconnect()
    this.#emulator.terminal.dispose()
  }

  get #maxBack(): number {
    return this.#emulator.isAlternate ? 0 : this.#emulator.terminal.buffer.active.baseY
  }

  #open(switchesOn = false): void {
    this.#opening += 1
    const opening = this.#opening
    const isCurrent = (): boolean => opening === this.#opening
    this.#back = 0
    this.#replied = 0
    this.#commands.reset()
    this.#earlyInput = Buffer.alloc(0)
    this.#lastInput = 'line-end'
    this.#setState({ kind: 'opening' })
    const end = (state: ShellState): void => {
      // The last output is drawn before the end of the shell is announced.
      if (isCurrent()) this.#emulator.terminal.write('', () => isCurrent() && this.#end(state))
    }
    const fail = (error: unknown): void =>
      end(
        error instanceof QuorateError && error.code === 'controller-off' ? { kind: 'off' } : { kind: 'failed', error }
      )
    const begin = (shell: AttachableShell): void => {
      if (!isCurrent()) {
        shell.close()
        return
      }
      this.#shell = shell
      this.#reader = new CommandReader((command) => this.#options.onSeen?.(command))
      this.#openedAt = performance.now()
      // The pane may have been resized since the shell was requested.
      shell.resize(this.#size.columns, this.#size.rows)
      this.#setState({ kind: 'open' })
      shell.onOutput((chunk) => {
        if (isCurrent()) this.#receive(chunk, isCurrent)
      })
      shell.exited.then((exitCode) => end({ kind: 'ended', exitCode }), fail)
      const input = this.#earlyInput
      this.#earlyInput = Buffer.alloc(0)
      this.#send(input)
    }
    this.#options.open({ ...this.#size, term }, switchesOn).then(begin, fail)
  }

  #end(state: ShellState): void {
    this.#commands.reset()
    this.#disconnect()
    this.#setState(state)
    this.#options.onCommandEnd()
  }

  #disconnect(): void {
    // A paused connection could not be closed in order.
    this.#resume()
    this.#shell?.close()
    this.#shell = undefined
  }

  #setState(state: ShellState): void {
    this.#state = state
    this.#notify()
  }

  #notify(): void {
    this.#changes.notify(this.#waiting > flood)
  }

  #receive(chunk: Buffer, isCurrent: () => boolean): void {
    this.#waiting += chunk.length
    if (this.#waiting > pauseAbove && !this.#isPaused) {
      this.#isPaused = true
      this.#shell?.pause()
    }
    this.#commands.outputReceived()
    this.#reader?.read(chunk)
    for (let from = 0; from < chunk.length; from += pieceSize) {
      const piece = chunk.subarray(from, from + pieceSize)
      this.#emulator.terminal.write(piece, () => {
        this.#waiting -= piece.length
        if (!isCurrent()) return
        if (this.#waiting < resumeBelow) this.#resume()
        this.#notify()
      })
    }
  }

  #resume(): void {
    if (!this.#isPaused) return
    this.#isPaused = false
    this.#shell?.resume()
  }

  #reply(text: string): void {
    this.#replied += text.length
    if (this.#state.kind === 'open' && this.#replied <= maxReplyBytes) this.#shell?.write(Buffer.from(text))
  }

  #draw(): ShellScreen {
    const { active } = this.#emulator.terminal.buffer
    const back = Math.min(this.#back, this.#maxBack)
    const { columns, rows } = this.#size
    const x = Math.min(active.cursorX, columns - 1)
    const y = active.cursorY + back
    const isCursorShown = this.#state.kind === 'open' && !this.#emulator.isCursorHidden && y < rows
    return {
      state: this.#state,
      rows: drawScreen(active, active.baseY - back, this.#size, this.#options.capabilities),
      cursor: isCursorShown ? { x, y } : undefined,
      back
    }
  }
}
