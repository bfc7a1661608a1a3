import { hasGap } from '../../base/text/code-kind.ts'
import type { EmbeddedShell } from './EmbeddedShell.ts'
import { KeySplitter, type ShellInput } from './keys.ts'

/** An escape sequence that is unfinished after this many milliseconds counts as the Escape key. */
const keyTimeout = 30
/** The end of a paste counts as lost after this many milliseconds. */
const pasteTimeout = 1000

/** This pasted text waits for confirmation. */
export interface HeldPaste {
  readonly text: string
  /** The value is true if all of the text has arrived. */
  readonly isWhole: boolean
}

/** These events report the input that the shell does not get. */
export interface ShellInputEvents {
  /** Several lines, or a gap of the lesson, were pasted. `shell.paste` sends them after confirmation. */
  readonly onPaste: (paste: HeldPaste) => void
  /** The key that leaves the shell was pressed. `rest` is the input behind that key. */
  readonly onLeave: (rest: Buffer) => void
}

export interface ShellInputSink {
  readonly take: (chunk: Buffer) => void
  /** Drops unfinished keys and pastes. */
  readonly end: () => void
}

const enter = 0x0d

/** Drops the last line end, which would run the line before anybody has read it. */
const withoutEnd = (text: string): string => text.replace(/\r?\n$|\r$/, '')

/** Handles the input of the keyboard while a shell has the focus. */
export const connectInput = (shell: EmbeddedShell, { onPaste, onLeave }: ShellInputEvents): ShellInputSink => {
  const splitter = new KeySplitter()
  let timer: NodeJS.Timeout | undefined

  const write = (keys: Buffer): void => {
    const { kind } = shell.state
    if (kind === 'open' || kind === 'opening') shell.write(keys)
    else if (keys.includes(enter)) shell.reopen(kind === 'off')
  }
  const handle = (input: ShellInput): void => {
    switch (input.kind) {
      case 'keys':
        write(input.bytes)
        break
      case 'page':
        shell.scrollPage(input.by)
        break
      case 'leave':
        onLeave(input.rest)
        break
      case 'paste': {
        const text = withoutEnd(input.text)
        if (input.isWhole && !/[\r\n]/.test(text) && !hasGap(text)) shell.paste(text)
        else onPaste({ text, isWhole: input.isWhole })
      }
    }
  }
  const handleAll = (inputs: readonly ShellInput[]): void => {
    for (const input of inputs) handle(input)
  }
  return {
    take: (chunk) => {
      clearTimeout(timer)
      handleAll(splitter.feed(chunk, shell))
      if (splitter.waitsFor === 'nothing') return
      const milliseconds = splitter.waitsFor === 'key' ? keyTimeout : pasteTimeout
      timer = setTimeout(() => handleAll(splitter.flush()), milliseconds)
    },
    end: () => clearTimeout(timer)
  }
}
