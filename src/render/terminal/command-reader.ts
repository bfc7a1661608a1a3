// This module finds the commands and their exit codes in a shell's output. `shell-integration.ts` makes the marks.

import { StringDecoder } from 'node:string_decoder'
import { stripControl } from '../../base/text/control.ts'
import { stopOnError } from './shell-integration.ts'

/** The learner works on this lab and task now. */
export interface InHand {
  readonly lab: string
  readonly task?: string | undefined
}

/** `text` was typed into the shell for this block of a lesson. */
export interface TypedBlock {
  readonly lab: string
  readonly id: string
  readonly text: string
  readonly keepsGoing?: boolean | undefined
}

/** The secrets in this command are not masked yet. */
export interface SeenCommand {
  readonly text: string
  readonly block?: TypedBlock
  readonly failure?: { readonly command: string; readonly output: string }
}

// biome-ignore lint/suspicious/noControlCharactersInRegex: the marks consist of them
const marks = /\u001b\](?:133|633);(?<kind>[A-F]);?(?<text>[^\u0007\u001b]*)\u0007/g

/** This pattern matches a mark whose end has not arrived yet. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: the marks consist of them
const openMark = /\u001b(?:\][^\u0007\u001b]{0,9000})?$/

const opening = new RegExp(`^\\{ ${stopOnError};?\\s*`)

const keptCharacters = 8000

/** Higher exit codes stand for signals, such as that of Ctrl-C. */
const highestOwnCode = 128

/** Exit codes from this value on are a program's own again: ssh and corosync-cfgtool use them. */
const afterSignals = 193

const wordsOf = (text: string): ReadonlySet<string> => new Set(text.match(/[\w./-]+/g))

/** The learner may edit a block before Enter, or erase it and type something else. */
const isSameBlock = (command: string, { text, keepsGoing }: TypedBlock): boolean => {
  // The learner has switched the history off.
  if (command === '') return true
  const [entered, typed] = [wordsOf(command), wordsOf(text.slice(0, keptCharacters))]
  // Without braces, bash begins each command of a block by itself.
  const { size } = keepsGoing ? entered : typed
  return [...typed].filter((word) => entered.has(word)).length > 0.7 * size
}

/** Returns the text that a terminal shows in the end. A carriage return begins its line anew. */
const shownText = (output: string): string =>
  stripControl(output.replace(/[^\n]+/g, (line) => line.split('\r').findLast((part) => part !== '') ?? ''))

interface Running extends SeenCommand {
  /** The value is false after a syntax error, because bash then does not begin the command. */
  readonly hasBegun: boolean
}

/** The reader reports a block at its start, as it may never end, and if it fails. Other commands count at the end. */
export class CommandReader {
  readonly #onSeen: (command: SeenCommand) => void
  readonly #decoder = new StringDecoder()
  #unread = ''
  #output = ''
  /** This is the last line of the history, with its number. The value is undefined before the first prompt. */
  #history: string | undefined
  #entered = ''
  #typed: TypedBlock | undefined
  /** This block has stopped last. The learner may take it from the history, and correct it. */
  #stopped: TypedBlock | undefined
  /** The key is the line of a block in the history. The learner may repeat each block with the arrow keys. */
  readonly #inHistory = new Map<string, TypedBlock>()
  #running: Running | undefined

  constructor(onSeen: (command: SeenCommand) => void) {
    this.#onSeen = onSeen
  }

  /** Announces the block that stands at the prompt now, and waits for Enter. */
  expect(block: TypedBlock | undefined): void {
    this.#typed = block
  }

  read(chunk: Buffer): void {
    const all = this.#unread + this.#decoder.write(chunk)
    this.#unread = openMark.exec(all)?.[0] ?? ''
    let from = 0
    for (const { index, 0: mark, groups: { kind = '', text = '' } = {} } of all.matchAll(marks)) {
      this.#keep(all.slice(from, index))
      from = index + mark.length
      this.#takeMark(kind, text.replaceAll('\u001f', '\n'))
    }
    this.#keep(all.slice(from, all.length - this.#unread.length))
  }

  #keep(output: string): void {
    this.#output = (this.#output + output).slice(-keptCharacters)
  }

  #takeMark(kind: string, text: string): void {
    if (kind === 'E') {
      const isNew = this.#history !== undefined && text !== this.#history
      if (isNew) this.#entered = text.replace(/^ *\d+\*? +/, '')
      this.#history = text
    } else if (kind === 'C') {
      if (this.#running === undefined) this.#begin(true)
      else this.#running = { ...this.#running, text: `${this.#running.text}\n${this.#entered}`.slice(-keptCharacters) }
      this.#output = ''
    } else if (kind === 'F') {
      this.#stopped = this.#running?.block
      this.#end(Number.parseInt(text, 10), text.replace(/^\d+ /, ''))
    } else if (kind === 'D') {
      if (this.#running === undefined && this.#entered !== '' && text === '2') this.#begin(false)
      this.#end(Number(text))
      this.#entered = ''
      this.#output = ''
    }
  }

  #begin(hasBegun: boolean): void {
    const text = this.#entered
    const typed = this.#typed ?? (opening.test(text) ? this.#stopped : undefined)
    const block = typed !== undefined && isSameBlock(text, typed) ? typed : this.#inHistory.get(text)
    if (block !== undefined && text !== '') this.#inHistory.set(text, block)
    this.#running = { text, hasBegun, ...(block && { block }) }
    this.#typed = undefined
    if (block !== undefined && hasBegun) this.#onSeen({ text, block })
  }

  /** @param stoppedAt the command at which a block has stopped */
  #end(exitCode: number, stoppedAt?: string): void {
    if (this.#running === undefined) return
    const { hasBegun, ...seen } = this.#running
    // If several commands were pasted, the exit code belongs to the last command.
    const command = stoppedAt ?? (this.#entered || (seen.block?.text ?? '')).replace(opening, '')
    this.#running = undefined
    this.#entered = ''
    const shown = shownText(this.#output)
    // If bash has not begun the command, the output also has the echo of the command.
    const output = hasBegun ? shown : (shown.match(/^-?bash: .*/gm) ?? []).join('\n')
    const isInterrupted = (exitCode > highestOwnCode && exitCode < afterSignals) || output.includes('^C')
    // In a block that stops at a failure, the final exit code may come from a test, as in `a && b`.
    const isJudged = !hasBegun || stoppedAt !== undefined || !(seen.block?.keepsGoing || opening.test(seen.text))
    if (exitCode !== 0 && isJudged && !isInterrupted) this.#onSeen({ ...seen, failure: { command, output } })
    else if (seen.block === undefined && seen.text !== '' && !isInterrupted) this.#onSeen(seen)
  }
}
