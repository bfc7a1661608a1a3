import { useRef } from 'react'
import { useUi } from './ui.ts'

/** A confirmation asks in a notice before something that can cost points. */
export interface Confirmation {
  /** @param yesKey `y` by default */
  readonly ask: (question: string, onYes: () => void, yesKey?: string) => void
  /** Only the yes key agrees, as the very next key. Esc and `n` only cancel. Other keys cancel and do their work. */
  readonly takeKey: (key: string) => boolean
}

export const useConfirmation = (): Confirmation => {
  const { say } = useUi()
  const waiting = useRef<{ readonly onYes: () => void; readonly yesKey: string }>(undefined)
  return {
    ask: (question, onYes, yesKey = 'y') => {
      waiting.current = { onYes, yesKey }
      say(question)
    },
    takeKey: (key) => {
      const asked = waiting.current
      waiting.current = undefined
      if (key === asked?.yesKey) asked.onYes()
      return asked !== undefined && [asked.yesKey, 'n', 'escape'].includes(key)
    }
  }
}
