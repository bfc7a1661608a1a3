import { useRef } from 'react'
import { useUi } from './ui.ts'

/** Asks in a notice before something that can cost points. */
export interface Confirmation {
  readonly ask: (question: string, onYes: () => void) => void
  /** Only `y` as the very next key agrees. Esc and `n` only cancel; any other key cancels and does its usual work. */
  readonly takeKey: (key: string) => boolean
}

export const useConfirmation = (): Confirmation => {
  const { say } = useUi()
  const waiting = useRef<() => void>(undefined)
  return {
    ask: (question, onYes) => {
      waiting.current = onYes
      say(question)
    },
    takeKey: (key) => {
      const onYes = waiting.current
      waiting.current = undefined
      if (key === 'y') onYes?.()
      return onYes !== undefined && ['y', 'n', 'escape'].includes(key)
    }
  }
}
