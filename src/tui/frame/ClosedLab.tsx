import { type ReactElement, useRef } from 'react'
import type { QuorateError } from '../../base/errors.ts'
import { Dialog } from './Dialog.tsx'
import { useUi } from './ui.ts'

interface ClosedLabProps {
  readonly title: string
  readonly reason: QuorateError
  readonly onLeave: () => void
}

/** A key that follows another key within this many milliseconds is still meant for the lab. */
const typingPause = 1500

/** Covers a lab that was closed while it was open, as by an exam. The cover stays until the learner stops typing. */
export const ClosedLab = ({ title, reason, onLeave }: ClosedLabProps): ReactElement => {
  const { messages } = useUi().language
  const lastKeyAt = useRef(performance.now())
  const onKey = (key: string): void => {
    const isMeant = performance.now() - lastKeyAt.current > typingPause
    lastKeyAt.current = performance.now()
    if (key === 'ctrl+c' || (isMeant && (key === 'return' || key === 'escape'))) onLeave()
  }
  const { prompt, keys } = messages.exam.closedLab
  return <Dialog title={title} lines={[reason.render(messages).message]} prompt={prompt} keys={keys} onKey={onKey} />
}
