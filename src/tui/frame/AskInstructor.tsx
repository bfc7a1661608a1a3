import { usePaste } from 'ink'
import { type ReactElement, useEffect, useState } from 'react'
import { type Hand, lowerHand, maxQuestionLength, raiseHand, readHand } from '../../progress/store/classroom.ts'
import { Dialog } from './Dialog.tsx'
import { editLine, toLine } from './edit-line.ts'
import { useUi } from './ui.ts'

/** Takes a question for the instructor, and raises the learner's hand with it. */
export const AskInstructor = (): ReactElement => {
  const { home, language, setOverlay, sayProblem } = useUi()
  const words = language.messages.class.desk.ask
  const [hand, setHand] = useState<Hand>()
  const [typed, setTyped] = useState('')
  useEffect(() => void readHand(home).then(setHand), [home])
  const type = (text: string): void => setTyped((before) => (text.length > maxQuestionLength ? before : text))
  usePaste((text) => type((typed + toLine(text)).slice(0, maxQuestionLength)))
  const onKey = (key: string): void => {
    if (key === 'return') raiseHand(home, typed.trim() || (hand?.question ?? '')).catch(sayProblem)
    else if (key === 'ctrl+d') lowerHand(home).catch(sayProblem)
    if (['return', 'ctrl+d', 'escape', 'ctrl+c'].includes(key)) setOverlay(undefined)
    else type(editLine(typed, key))
  }
  return (
    <Dialog
      title={words.title}
      lines={[hand === undefined ? words.intro : words.isUp(hand.question)]}
      prompt={`${words.prompt} ${typed}`}
      hasCursor
      keys={hand === undefined ? words.keys : words.keysWhenUp}
      onKey={onKey}
    />
  )
}
