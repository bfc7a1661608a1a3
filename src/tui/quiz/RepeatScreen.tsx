import { type ReactElement, useState } from 'react'
import type { DueQuestion } from '../../testbed/challenge/today.ts'
import { drawNotice } from '../frame/notice.ts'
import { useUi } from '../frame/ui.ts'
import { QuizScreen } from './QuizScreen.tsx'
import { makeQuizState, type QuizState, reduceQuiz } from './quiz.ts'

export interface RepeatScreenProps {
  readonly questions: readonly DueQuestion[]
  readonly notice: string | undefined
  readonly onClose: () => void
}

/** Asks today's questions from earlier labs, one after the other. */
export const RepeatScreen = ({ questions, notice = '', onClose }: RepeatScreenProps): ReactElement | undefined => {
  const { size, paint } = useUi()
  const openAt = (index: number): QuizState =>
    makeQuizState({
      task: undefined,
      question: questions[index]?.question.id ?? '',
      isPractice: true,
      repeat: { at: index + 1, of: questions.length }
    })
  const [quiz, setQuiz] = useState(() => openAt(0))
  const at = quiz.repeat?.at ?? 1
  const lab = questions[at - 1]?.lab
  return (
    lab && (
      <QuizScreen
        lab={lab}
        quiz={quiz}
        notice={drawNotice({ text: notice, tone: 'accent' }, size.columns, paint)}
        isVisible
        onBack={onClose}
        dispatch={(action) => {
          if (action.type === 'quiz') setQuiz((before) => reduceQuiz(before, action.action))
          else if (at < questions.length) setQuiz(openAt(at))
          else onClose()
        }}
      />
    )
  )
}
