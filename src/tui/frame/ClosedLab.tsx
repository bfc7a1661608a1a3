import { type ReactElement, useRef } from 'react'
import type { QuorateError } from '../../common/errors.ts'
import { Dialog } from './Dialog.tsx'
import { useUi } from './ui.ts'

interface ClosedLabProps {
  readonly title: string
  readonly reason: QuorateError
  readonly onLeave: () => void
}

/** A key that follows another within this time is still meant for the lab, in milliseconds. */
const typingPause = 1500

/** Covers a lab that has been closed while it was open, as by an exam. It stays until the learner has stopped typing. */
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
