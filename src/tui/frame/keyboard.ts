import { PassThrough } from 'node:stream'
import type { ReadStream } from 'node:tty'
import { removeAnswers } from '../../render/terminal/background.ts'
import { type MouseAct, MouseReader } from '../../render/terminal/mouse.ts'

/** The keyboard delivers the input of the terminal to Ink and to shells. */
export interface Keyboard {
  readonly stream: NodeJS.ReadableStream
  /** Stops reading, so that another program can read the terminal. */
  release(): void
  regain(): void
  /** Sends keys to `take` instead of Ink. The returned function ends that, and sends the rest of the input to Ink. */
  capture(take: (chunk: Buffer) => void): (rest?: Buffer) => void
  /** Sends keys that Ink has read already to the present `capture`. @returns whether there is a capture */
  pass(keys: Buffer): boolean
  /** Tells whether somebody is typing. */
  isInUse(): boolean
  /** Returns the milliseconds since the last key or act of the mouse. */
  idleTime(): number
  /** Calls the listener for clicks and the wheel, if the terminal reports them. The returned function ends that. */
  onMouse(listener: (act: MouseAct) => void): () => void
  /** Stops reading for ever. */
  close(): void
}

/** While somebody types, two keys are at most this many milliseconds apart. */
const typingPause = 1000

/** Ink accepts this stream as a terminal. */
class KeyStream extends PassThrough {
  readonly isTTY = true
  readonly #terminal: ReadStream

  constructor(terminal: ReadStream) {
    super()
    this.#terminal = terminal
  }

  setRawMode(isRaw: boolean): void {
    this.#terminal.setRawMode(isRaw)
  }

  ref(): void {
    this.#terminal.ref()
  }

  unref(): void {
    this.#terminal.unref()
  }
}

/**
 * Reads the terminal for Ink. On the terminal's own stream, Ink would set an encoding that cannot be unset, and would
 * go on reading while a shell has the terminal, so that both lose keys.
 */
export const openKeyboard = (terminal: ReadStream): Keyboard => {
  const stream = new KeyStream(terminal)
  const toInk = (chunk: Buffer): void => void stream.write(chunk)
  let take = toInk
  const mouse = new MouseReader()
  const mouseListeners = new Set<(act: MouseAct) => void>()
  let usedAt = Number.NEGATIVE_INFINITY
  let touchedAt = performance.now()
  const forward = (chunk: Buffer): void => {
    const { keys, acts } = mouse.take(removeAnswers(chunk))
    if (keys.length > 0 || acts.length > 0) touchedAt = performance.now()
    if (keys.length > 0) {
      usedAt = performance.now()
      take(keys)
    }
    for (const act of acts) for (const listener of mouseListeners) listener(act)
  }
  // A closed terminal ends its input with an error. The UI ends by the signal that comes with the error.
  terminal.on('error', () => undefined)
  let isClosed = false
  const regain = (): void => {
    // A shell may end after the UI has.
    if (isClosed) return
    terminal.on('data', forward)
    terminal.resume()
  }
  const release = (): void => {
    terminal.off('data', forward)
    terminal.pause()
  }
  regain()
  return {
    stream,
    regain,
    release,
    capture: (taker) => {
      take = taker
      return (rest) => {
        // Another capture may have begun since.
        if (take === taker) take = toInk
        if (rest !== undefined && rest.length > 0) take(rest)
      }
    },
    pass: (keys) => {
      if (take === toInk) return false
      take(keys)
      return true
    },
    isInUse: () => performance.now() - usedAt < typingPause,
    idleTime: () => performance.now() - touchedAt,
    onMouse: (listener) => {
      mouseListeners.add(listener)
      return () => mouseListeners.delete(listener)
    },
    close: () => {
      isClosed = true
      release()
    }
  }
}
