import { type ReactElement, useState } from 'react'
import { listAnswerChoices } from '../../checks/drills/choices.ts'
import { wrapParagraph } from '../../checks/drills/text/recording-rows.ts'
import { describeDrillAnswer, listQuestionNames } from '../../checks/drills/text/sentences.ts'
import type { DrillAnswer } from '../../checks/outages/log.ts'
import type { Timeline } from '../../checks/outages/timeline.ts'
import type { Drill } from '../../course/drills/drills.ts'
import { changeAnswer } from '../../testbed/drills/live.ts'
import { Frame } from '../frame/Frame.tsx'
import { findFirstRow } from '../frame/layout.ts'
import { Rows } from '../frame/Rows.tsx'
import { cursorSign } from '../frame/theme.ts'
import { useUi } from '../frame/ui.ts'
import { useEveryKey } from '../frame/useKeys.ts'

interface AnswerScreenProps {
  readonly drill: Drill
  readonly answer: DrillAnswer
  readonly timeline: Timeline
  readonly onAnswer: (answer: DrillAnswer) => void
  readonly onClose: () => void
}

/** Asks the questions of a drill one after another. Each answer is kept at once. */
export const AnswerScreen = ({ drill, answer, timeline, onAnswer, onClose }: AnswerScreenProps): ReactElement => {
  const { paint, language, size } = useUi()
  const { messages } = language
  const words = messages.drill
  const [step, setStep] = useState(0)
  const [moved, setMoved] = useState<number>()
  const question = listQuestionNames(answer)[step] ?? 'isWrong'
  const choices = listAnswerChoices(drill, question, answer, timeline).map((change) => ({
    change,
    text: describeDrillAnswer(drill, { ...answer, ...change }, question, language) ?? ''
  }))
  const present = describeDrillAnswer(drill, answer, question, language)
  const chosen =
    moved ??
    Math.max(
      0,
      choices.findIndex(({ text }) => text === present)
    )
  useEveryKey((key) => {
    if (['up', 'k', 'down', 'j'].includes(key)) {
      setMoved(Math.max(0, Math.min(chosen + (key === 'up' || key === 'k' ? -1 : 1), choices.length - 1)))
    } else if (['home', 'g', 'end', 'G'].includes(key)) {
      setMoved(key === 'home' || key === 'g' ? 0 : Math.max(0, choices.length - 1))
    } else if (key === 'escape' && step > 0) {
      setMoved(undefined)
      setStep(step - 1)
    } else if (key === 'return') {
      const change = choices[chosen]?.change
      const changed = change === undefined ? answer : changeAnswer(drill, { answer, timeline }, change)
      onAnswer(changed)
      setMoved(undefined)
      if (step + 1 < listQuestionNames(changed).length) setStep(step + 1)
      else onClose()
    } else if (['escape', 'q', 'ctrl+c'].includes(key)) onClose()
  })
  const { columns } = size
  const page = { columns: columns - 2, paint }
  const blocks = choices.map(({ text }, index) => {
    if (index !== chosen) return wrapParagraph(text, page).map((row) => `  ${row}`)
    if (paint.spoken) return wrapParagraph(messages.tui.spoken.chosen(text), page)
    return wrapParagraph(text, page, 'strong').map(
      (row, at) => `${at === 0 ? paint('accent', cursorSign) : ' '} ${row}`
    )
  })
  const list = choices.length === 0 ? wrapParagraph(words.answer.noCommand, page, 'quiet') : blocks.flat()
  const room = size.rows - 5
  const from = findFirstRow(list.length, room, blocks.slice(0, chosen).flat().length)
  return (
    <Frame
      scope="drill"
      title={words.answer.title}
      aside={`${step + 1}/${listQuestionNames(answer).length}`}
      keys={words.ui.choiceKeys}
    >
      <Rows
        size={{ columns, rows: room + 2 }}
        rows={[paint('strong', words.answer.questions[question]), '', ...list.slice(from, from + room)]}
      />
    </Frame>
  )
}
