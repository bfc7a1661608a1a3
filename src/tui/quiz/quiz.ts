import { getChoiceLetter, listTaskQuestions } from '../../course/quiz.ts'
import type { Question } from '../../course/schema/question.ts'
import type { Given } from '../../testbed/actions/answers.ts'

/** A quiz is a series of questions, which are asked one at a time. */
export interface QuizState {
  /** The quiz has only the questions of this task. Without a task, it has the questions of the whole lab. */
  readonly task: string | undefined
  /** All questions have been answered correctly before, and are asked once more. */
  readonly isPractice: boolean
  /** Only the present question is asked, and only once. */
  readonly isPrediction?: boolean
  /** Only the present question is asked, at this place among today's questions from earlier labs. */
  readonly repeat?: { readonly at: number; readonly of: number }
  /** The present question has this id. */
  readonly question: string
  /** The cursor is at the choice with this index. */
  readonly cursor: number
  readonly marked: readonly number[]
  readonly typed: string
  /** The answer and its verdict stay until the next question. */
  readonly given: Given | undefined
  readonly scroll: number
}

export type QuizAction =
  /** This action goes to a question, without an earlier answer. */
  | { readonly type: 'go'; readonly question: string }
  /** This action goes to a choice, which `scroll` brings into view. */
  | { readonly type: 'move'; readonly cursor: number; readonly scroll: number }
  | { readonly type: 'mark'; readonly choice: number; readonly isSingle?: boolean }
  | { readonly type: 'type'; readonly typed: string }
  | { readonly type: 'give'; readonly question: string; readonly given: Given }
  | { readonly type: 'scroll'; readonly scroll: number }

/** This value scrolls to the end, because drawing limits it to the length of the page. */
const end = Number.MAX_SAFE_INTEGER

/** The limit is longer than any number. */
const maxAnswerLength = 30

type Opening = Pick<QuizState, 'task' | 'question' | 'isPractice' | 'isPrediction' | 'repeat'>

/** Tells whether a quiz that was left unfinished goes on. */
export const isSameQuiz = (left: QuizState, opening: Opening): boolean =>
  left.task === opening.task && !left.isPrediction && !opening.isPrediction

export const listQuizQuestions = (
  all: readonly Question[],
  { task, question, isPrediction, repeat }: Opening
): readonly Question[] =>
  isPrediction || repeat ? all.filter(({ id }) => id === question) : listTaskQuestions(all, task)

export const makeQuizState = ({ task, question, isPractice, isPrediction, repeat }: Opening): QuizState => ({
  task,
  isPractice,
  ...(isPrediction && { isPrediction }),
  ...(repeat && { repeat }),
  question,
  cursor: 0,
  marked: [],
  typed: '',
  given: undefined,
  scroll: 0
})

export const reduceQuiz = (quiz: QuizState, action: QuizAction): QuizState => {
  switch (action.type) {
    case 'go':
      return makeQuizState({ ...quiz, question: action.question })
    case 'move':
      return { ...quiz, cursor: action.cursor, scroll: action.scroll }
    case 'mark': {
      const { choice } = action
      if (action.isSingle) return { ...quiz, cursor: choice, marked: [choice] }
      const others = quiz.marked.filter((marked) => marked !== choice)
      const marked = others.length < quiz.marked.length ? others : [...others, choice].sort((a, b) => a - b)
      return { ...quiz, cursor: choice, marked }
    }
    case 'type':
      return { ...quiz, typed: action.typed.slice(0, maxAnswerLength), scroll: end }
    case 'give':
      // The learner has gone on to another question meanwhile. The answer is in the journal.
      if (quiz.question !== action.question) return quiz
      return { ...quiz, given: action.given, scroll: end }
    case 'scroll':
      return { ...quiz, scroll: action.scroll }
  }
}

/** In a single choice, a new mark replaces the old mark. */
export const isSingleChoice = (question: Question | undefined): boolean =>
  question?.kind === 'choice' && question.choices.filter(({ correct }) => correct).length === 1

/** Formats the present answer as `quorate quiz` takes it, such as `a,c`. */
export const formatQuizAnswer = (quiz: QuizState, question: Question): string =>
  question.kind === 'number' ? quiz.typed : quiz.marked.map(getChoiceLetter).join(',')

/** Tells whether a key belongs to a number, also in the full-width form of Chinese input methods. */
export const isOfNumber = (key: string): boolean => /^[-+.,。\d]$/.test(key.normalize('NFKC'))

/** Finds the first question without a right answer. If there is none, all questions are asked once more. */
export const findOpening = (
  questions: readonly Question[],
  understood: readonly string[]
): Pick<QuizState, 'question' | 'isPractice'> | undefined => {
  const open = questions.find(({ id }) => !understood.includes(id))
  const first = open ?? questions[0]
  return first && { question: first.id, isPractice: open === undefined }
}

/** Finds the next question without a right answer. After the last question, the search goes on from the first. */
export const findNextQuestion = (
  questions: readonly Question[],
  { question, isPractice, isPrediction, given }: Pick<QuizState, 'question' | 'isPractice' | 'isPrediction' | 'given'>,
  understoodBefore: readonly string[]
): Question | undefined => {
  // The present answer may still be on its way into the learner's progress.
  const understood = given?.right === true ? [...understoodBefore, question] : understoodBefore
  const at = questions.findIndex(({ id }) => id === question)
  if (isPractice || isPrediction) return questions[at + 1]
  const others = [...questions.slice(at + 1), ...questions.slice(0, at + 1)]
  return others.find(({ id }) => !understood.includes(id))
}
