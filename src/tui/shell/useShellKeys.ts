import { useLayoutEffect, useRef } from 'react'
import { useUi } from '../frame/ui.ts'
import type { EmbeddedShell } from './EmbeddedShell.ts'
import { connectInput, type HeldPaste } from './input.ts'

export interface ShellKeyEvents {
  /** This callback runs before each piece of input. */
  readonly onAny: () => void
  readonly onLeave: () => void
  readonly onPaste: (paste: HeldPaste) => void
}

/** Gives the keyboard to a shell, if there is a shell. */
export const useShellKeys = (shell: EmbeddedShell | undefined, events: ShellKeyEvents): void => {
  const { keyboard } = useUi()
  const latest = useRef(events)
  latest.current = events
  useLayoutEffect(() => {
    if (shell === undefined) return
    // Input behind the key that leaves the shell belongs to the UI, once the UI has taken the keyboard back.
    let rest: Buffer | undefined
    const input = connectInput(shell, {
      onPaste: (paste) => latest.current.onPaste(paste),
      onLeave: (behind) => {
        rest = behind
        latest.current.onLeave()
      }
    })
    const letGo = keyboard.capture((chunk) => {
      latest.current.onAny()
      if (rest === undefined) input.take(chunk)
      else rest = Buffer.concat([rest, chunk])
    })
    return () => {
      input.end()
      letGo(rest)
    }
  }, [keyboard, shell])
}
