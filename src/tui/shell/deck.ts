import type { AttachableShell, TerminalSize } from '../../base/programs/terminal.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { InHand, SeenCommand } from '../../render/terminal/command-reader.ts'
import type { CodeBlock } from '../../render/terminal/wrap.ts'
import type { Capabilities } from '../frame/capabilities.ts'
import type { Size } from '../frame/layout.ts'
import { EmbeddedShell } from './EmbeddedShell.ts'
import type { Shells } from './ShellPane.tsx'

export interface ShellDeckOptions {
  readonly open: (node: NodeName, size: TerminalSize, switchesOn: boolean) => Promise<AttachableShell>
  readonly capabilities: Capabilities
  readonly onCommandEnd: () => void
  readonly onSeen: (node: NodeName, command: SeenCommand, inHand: InHand | undefined) => void
}

/** A shell has this size until its pane is drawn. */
const usualSize: Size = { columns: 80, rows: 24 }

/**
 * A new shell gets this many ms for its first prompt. Before its prompt, a shell runs each line of a paste as a
 * command, so several lines wait longer. Shells that do not support pastes never announce that they do.
 */
const promptTimeouts = { line: 2000, lines: 15_000 }

/** The deck has one login shell for each controller. A shell is opened on first use, and stays until the UI ends. */
export class ShellDeck {
  readonly #options: ShellDeckOptions
  readonly #listeners = new Set<() => void>()
  #shells: Shells = {}
  /** The value is undefined while no lab shows, as in a drill. */
  inHand: InHand | undefined

  constructor(options: ShellDeckOptions) {
    this.#options = options
  }

  /** Calls the listener when a shell was opened. Returns a function that ends the subscription. */
  readonly subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener)
    return () => this.#listeners.delete(listener)
  }

  readonly getState = (): Shells => this.#shells

  /** Returns the shell on a controller, and opens it on first use. */
  get(node: NodeName): EmbeddedShell {
    const known = this.#shells[node]
    if (known !== undefined) return known
    const { open, capabilities, onCommandEnd, onSeen } = this.#options
    const shell = new EmbeddedShell({
      open: (...how) => open(node, ...how),
      size: usualSize,
      capabilities,
      onCommandEnd,
      onSeen: (command) => onSeen(node, command, this.inHand)
    })
    this.#shells = { ...this.#shells, [node]: shell }
    for (const listener of this.#listeners) listener()
    return shell
  }

  /** Lists the controllers on which a program runs that would end with the UI. */
  get running(): readonly NodeName[] {
    return nodeNames.filter((node) => this.#shells[node]?.isRunning === true)
  }

  /** Ends all shells. The next use of a shell opens it again. */
  end(): void {
    this.close()
    for (const listener of this.#listeners) listener()
  }

  close(): void {
    for (const node of nodeNames) this.#shells[node]?.close()
    this.#shells = {}
  }
}

/**
 * Types a block as soon as the shell waits for input. Keys that are pressed meanwhile follow the block.
 * @param onEnd is not called if the shell cannot be opened. `isTyped` is false if the shell cannot take several lines
 */
export const typeWhenWaiting = (
  shell: EmbeddedShell,
  { text, keepsGoing, id, lab }: Pick<CodeBlock, 'text' | 'keepsGoing' | 'id'> & { readonly lab?: string | undefined },
  onEnd: (isTyped: boolean) => void
): void => {
  const hasLines = text.includes('\n')
  const promptTimeout = hasLines ? promptTimeouts.lines : promptTimeouts.line
  let timeout: NodeJS.Timeout | undefined
  const look = (): void => {
    const { state, takesLines, age } = shell
    if (state.kind === 'opening') return
    clearTimeout(timeout)
    if (state.kind === 'open' && !takesLines && age < promptTimeout) {
      timeout = setTimeout(look, promptTimeout - age).unref()
      return
    }
    end()
    const isTyped = state.kind === 'open' && (takesLines || !hasLines)
    if (isTyped) shell.typeBlock(text, keepsGoing, id && lab ? { lab, id } : undefined)
    release()
    if (state.kind === 'open') onEnd(isTyped)
  }
  shell.reopen()
  const release = shell.holdInput()
  const end = shell.subscribe(look)
  look()
}
