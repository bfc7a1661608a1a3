import { type ReactElement, useMemo, useRef } from 'react'
import type { CourseLab } from '../../course/course.ts'
import { readAnswer, shuffleChoices } from '../../course/quiz.ts'
import { giveAnswer, isAnswered } from '../../testbed/actions/answers.ts'
import { Frame } from '../frame/Frame.tsx'
import type { CommandHandlers } from '../frame/keys.ts'
import { scrollToShow } from '../frame/layout.ts'
import { Rows } from '../frame/Rows.tsx'
import { useUi } from '../frame/ui.ts'
import { useConfirmation } from '../frame/useConfirmation.ts'
import { useScreen } from '../frame/useScreen.tsx'
import {
  findNextQuestion,
  formatQuizAnswer,
  isOfNumber,
  isSingleChoice,
  listQuizQuestions,
  type QuizAction,
  type QuizState
} from './quiz.ts'
import { drawQuiz } from './quiz-page.ts'

export interface QuizScreenProps {
  readonly lab: CourseLab
  readonly quiz: QuizState
  readonly notice: readonly string[]
  readonly isVisible: boolean
  /** By default, the key leads back to the lesson. */
  readonly onBack?: () => void
  readonly dispatch: (
    action: { readonly type: 'quiz'; readonly action: QuizAction } | { readonly type: 'close-quiz' }
  ) => void
}

/** Asks the questions of a lab or of one of its tasks, one at a time. */
export const QuizScreen = (props: QuizScreenProps): ReactElement | undefined => {
  const { lab, quiz, notice, isVisible, onBack, dispatch } = props
  const { home, paint, language, size, study, say, sayProblem, refreshProgress } = useUi()
  const { locale, messages } = language
  // Enter gives no second answer while the first answer is being recorded.
  const isGiving = useRef(false)
  const confirmation = useConfirmation()
  const questions = useMemo(
    () => listQuizQuestions(lab.quiz, quiz).map((one) => shuffleChoices(one, study.seed)),
    [lab, quiz, study.seed]
  )
  const question = questions.find(({ id }) => id === quiz.question) ?? questions[0]
  const { hidesVerdicts } = study.workspace.rules
  const progress = study.progress.get(lab.id)
  const understood = progress?.understood ?? []
  const place = { columns: size.columns, rows: size.rows - 3 - notice.length }
  const page = question && drawQuiz(quiz, question, lab, study, language, { columns: place.columns, paint })
  const limit = Math.max(0, (page?.rows.length ?? 0) - place.rows)
  const scroll = Math.min(quiz.scroll, limit)

  const change = (action: QuizAction): void => dispatch({ type: 'quiz', action })
  const scrollBy = (by: number): void => change({ type: 'scroll', scroll: Math.max(0, Math.min(scroll + by, limit)) })
  const choices = question?.kind === 'choice' && quiz.given === undefined ? question.choices.length : 0
  const mark = (choice: number): void => {
    if (choice < choices) change({ type: 'mark', choice, isSingle: isSingleChoice(question) })
  }
  const give = async (): Promise<void> => {
    if (question === undefined || isGiving.current) return
    isGiving.current = true
    try {
      const given = await giveAnswer(home, study, lab, question, formatQuizAnswer(quiz, question))
      if (given !== undefined) {
        change({ type: 'give', question: question.id, given })
        refreshProgress()
      }
    } catch (error) {
      sayProblem(error)
    } finally {
      isGiving.current = false
    }
  }
  const askToGive = (): void => {
    if (question === undefined) return
    const answer = formatQuizAnswer(quiz, question)
    if (readAnswer(question, answer) === undefined)
      say(choices > 0 ? messages.tui.quiz.needsMark : messages.cli.quiz.needsNumber)
    else if (quiz.isPrediction || (!hidesVerdicts && isAnswered(study, lab, question))) void give()
    else
      confirmation.ask(
        messages.tui.quiz[quiz.marked.length > 1 ? 'confirmSeveral' : 'confirm'](answer),
        () => void give()
      )
  }
  const goOn = (): void => {
    const next = findNextQuestion(questions, quiz, hidesVerdicts ? [...understood, quiz.question] : understood)
    if (next !== undefined) {
      change({ type: 'go', question: next.id })
      return
    }
    dispatch({ type: 'close-quiz' })
    if (quiz.isPrediction || quiz.repeat) return
    const right = lab.quiz.filter(({ id }) => understood.includes(id)).length
    const points = { points: progress?.pointsNow ?? 0, possible: lab.points }
    say(
      hidesVerdicts
        ? messages.exam.answered(right, lab.quiz.length)
        : messages.cli.questions.standing({ right, of: lab.quiz.length, ...points })
    )
  }
  const move = (by: number): void => {
    const cursor = Math.max(0, Math.min(quiz.cursor + by, choices - 1))
    const choice = page?.choices[cursor]
    // Beyond the first and the last choice, the text above and below comes into view.
    if (choices === 0 || choice === undefined || cursor === quiz.cursor) scrollBy(by)
    else change({ type: 'move', cursor, scroll: scrollToShow(scroll, { ...choice, rows: place.rows }) })
  }
  const commands: CommandHandlers = {
    answer: () => {
      if (quiz.given === undefined) askToGive()
      else goOn()
    },
    mark: () => mark(quiz.cursor),
    choose: mark,
    question: (by) => {
      const to = question && questions[questions.indexOf(question) + by]
      if (to !== undefined) change({ type: 'go', question: to.id })
    },
    move,
    page: (by) => scrollBy(by * Math.max(1, place.rows - 1)),
    edge: (by) => scrollBy(by * (limit + 1)),
    ...(onBack && { back: onBack })
  }
  /** Types a number, if the question asks for a number. */
  const typeNumber = (key: string): boolean => {
    if (question?.kind !== 'number' || quiz.given !== undefined) return false
    if (key === 'backspace') change({ type: 'type', typed: quiz.typed.slice(0, -1) })
    else if (isOfNumber(key)) change({ type: 'type', typed: quiz.typed + key })
    else return false
    return true
  }
  const overlay = useScreen(
    'quiz',
    isVisible ? commands : undefined,
    (key) => confirmation.takeKey(key) || typeNumber(key)
  )
  if (!isVisible || overlay !== undefined) return overlay

  const count = (hidesVerdicts ? messages.exam.answered : messages.tui.quiz.count)(
    lab.quiz.filter(({ id }) => understood.includes(id)).length,
    lab.quiz.length
  )
  return (
    <Frame
      scope="quiz"
      title={messages.tui.quiz.title(lab.title[locale])}
      aside={[
        // The number of right answers would give the verdict on a prediction away.
        ...(quiz.isPrediction ? [] : [count]),
        messages.cli.labs.points(progress?.pointsNow ?? 0, lab.points),
        ...(limit > 0 ? [messages.tui.lab.position(scroll + 1, scroll + place.rows, limit + place.rows)] : [])
      ].join(' · ')}
      notice={notice}
      foot={[
        quiz.given === undefined ? 'answer' : { command: 'answer', words: messages.tui.foot.goOn },
        ...(choices > 0 ? (['mark'] as const) : quiz.isPrediction || quiz.repeat ? [] : (['question'] as const)),
        'back'
      ]}
    >
      <Rows size={place} rows={page?.rows.slice(scroll, scroll + place.rows) ?? []} />
    </Frame>
  )
}
