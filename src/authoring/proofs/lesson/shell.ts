import { StringDecoder } from 'node:string_decoder'
import type { AttachableShell } from '../../../base/programs/terminal.ts'
import { stripControl } from '../../../base/text/control.ts'
import type { NodeName } from '../../../base/topology.ts'
import type { Testbed } from '../../../progress/store/testbed.ts'
import { encodeBlock } from '../../../render/terminal/block-keys.ts'
import { CommandReader, type SeenCommand, type TypedBlock } from '../../../render/terminal/command-reader.ts'
import { buildShellVariables } from '../../../render/terminal/shell-integration.ts'
import { openLearnerShell } from '../../../testbed/machines/shell.ts'

/** The terminal is so large that no block is typed line by line, and no line of the output is wrapped. */
const size = { columns: 400, rows: 400 } as const

/** Only the end of longer output is kept. */
const keptCharacters = 200_000

export const stoppedMessage = 'The block has stopped at:'

const beginMark = '\u001b]133;C\u0007'

// biome-ignore lint/suspicious/noControlCharactersInRegex: the mark of a command's end, and readline's sign that it reads
const prompt = /\u001b\]133;D;(?<exitCode>\d+)\u0007.*\u001b\[\?2004h/s

/** This shell is set up like a learner's shell in the UI. It tells when a command has ended, and what it printed. */
export class LessonShell {
  readonly #shell: AttachableShell
  readonly #reader: CommandReader
  /** This output was received since the last command was typed. */
  #received = ''
  #hasTyped = false
  isClosed = false

  constructor(shell: AttachableShell, onSeen: (command: SeenCommand) => void = () => undefined) {
    this.#shell = shell
    this.#reader = new CommandReader(onSeen)
    const decoder = new StringDecoder()
    shell.onOutput((chunk) => {
      this.#reader.read(chunk)
      const all = this.#received + decoder.write(chunk)
      this.#received = all.length > keptCharacters ? beginMark + all.slice(-keptCharacters / 2) : all
    })
    const onEnd = (): void => {
      this.isClosed = true
    }
    shell.exited.then(onEnd, onEnd)
  }

  static async open(testbed: Testbed, node: NodeName, onSeen: (command: SeenCommand) => void): Promise<LessonShell> {
    const environment = buildShellVariables(stoppedMessage)
    return new LessonShell(
      await openLearnerShell(testbed, node, { ...size, term: 'xterm-256color' }, environment),
      onSeen
    )
  }

  /** Returns the output without the echo of what was typed. */
  get #sinceBegin(): string {
    if (!this.#hasTyped) return this.#received
    const at = this.#received.indexOf(beginMark)
    return at < 0 ? '' : this.#received.slice(at)
  }

  get output(): string {
    return stripControl(this.#sinceBegin || this.#received)
  }

  /** The exit code is undefined while the last command runs. Bash begins no command after a syntax error. */
  get exitCode(): number | undefined {
    const found = prompt.exec(this.#sinceBegin || this.#received)?.groups?.['exitCode']
    return found === undefined ? undefined : Number(found)
  }

  /** Types a block as the key `t` does, and presses Enter. */
  enter(text: string, keepsGoing: boolean, block?: Pick<TypedBlock, 'lab' | 'id'>): void {
    this.#reader.expect(block && { ...block, text, keepsGoing })
    this.#received = ''
    this.#hasTyped = true
    this.send(`${encodeBlock(text, { size, isBracketed: true, stops: !keepsGoing })}\r`)
  }

  send(keys: string): void {
    this.#shell.write(Buffer.from(keys))
  }

  close(): void {
    this.isClosed = true
    this.#shell.close()
  }
}
