import type { ShellMark } from './emulator.ts'

/** If a shell is silent for this many milliseconds after a line was sent, a command may have ended. */
const silence = 1500

/** This class notices the end of a command by the shell's marks, or by silence if the shell has no marks. */
export class CommandWatch {
  readonly #onCommandEnd: () => void
  #timer: NodeJS.Timeout | undefined
  #hasPromptMarks = false
  #isInCommand = false

  constructor(onCommandEnd: () => void) {
    this.#onCommandEnd = onCommandEnd
  }

  get isInCommand(): boolean {
    return this.#isInCommand
  }

  get hasPromptMarks(): boolean {
    return this.#hasPromptMarks
  }

  mark(mark: ShellMark): void {
    if (mark === 'prompt') {
      this.#hasPromptMarks = true
      this.#isInCommand = false
      this.#stopTimer()
    } else if (mark === 'begin') {
      // Without marks of prompts, the end of the command would never be noticed.
      this.#isInCommand = this.#hasPromptMarks
    } else if (this.#isInCommand) {
      this.#isInCommand = false
      this.#stopTimer()
      this.#onCommandEnd()
    }
  }

  /** Notes a sent line. While a command runs, the line may be for that command, such as the client of a database. */
  lineSent(): void {
    clearTimeout(this.#timer)
    this.#timer = setTimeout(() => {
      this.#timer = undefined
      this.#onCommandEnd()
    }, silence)
  }

  /** Notes that the shell printed something, so the silence begins anew. */
  outputReceived(): void {
    if (this.#timer !== undefined) this.lineSent()
  }

  /** Begins anew, for a new shell. */
  reset(): void {
    this.#stopTimer()
    this.#hasPromptMarks = false
    this.#isInCommand = false
  }

  #stopTimer(): void {
    clearTimeout(this.#timer)
    this.#timer = undefined
  }
}
