import { choiceLetter, questionsOf } from '../../course/quiz.ts'
import type { Question } from '../../course/schema/question.ts'
import type { Given } from '../../lab/actions/answers.ts'

/** The state of a quiz: a series of questions, one at a time. */
export interface QuizState {
  /** Only the questions of this task; without one, those of the whole lab. */
  readonly task: string | undefined
  /** All have been answered correctly before, and are asked once more. */
  readonly isPractice: boolean
  /** Only the present question is asked, and only once. */
  readonly isPrediction?: boolean
  /** Only the present question is asked, at this place among today's questions from earlier labs. */
  readonly repeat?: { readonly at: number; readonly of: number }
  /** The id of the present question. */
  readonly question: string
  /** The index of the choice at the cursor. */
  readonly cursor: number
  readonly marked: readonly number[]
  readonly typed: string
  /** The answer and its verdict, until the next question. */
  readonly given: Given | undefined
  readonly scroll: number
}

export type QuizAction =
  /** To a question, without an earlier answer. */
  | { readonly type: 'go'; readonly question: string }
  /** To a choice; `scroll` brings it into view. */
  | { readonly type: 'move'; readonly cursor: number; readonly scroll: number }
  | { readonly type: 'mark'; readonly choice: number; readonly isSingle?: boolean }
  | { readonly type: 'type'; readonly typed: string }
  | { readonly type: 'give'; readonly question: string; readonly given: Given }
  | { readonly type: 'scroll'; readonly scroll: number }

/** Scrolls to the end: drawing limits it to the length of the page. */
const end = Number.MAX_SAFE_INTEGER

/** Longer than any number. */
const maxAnswerLength = 30

type Opening = Pick<QuizState, 'task' | 'question' | 'isPractice' | 'isPrediction' | 'repeat'>

/** Whether a quiz that was left unfinished goes on. */
export const isSameQuiz = (left: QuizState, opening: Opening): boolean =>
  left.task === opening.task && !left.isPrediction && !opening.isPrediction

export const listQuizQuestions = (
  all: readonly Question[],
  { task, question, isPrediction, repeat }: Opening
): readonly Question[] => (isPrediction || repeat ? all.filter(({ id }) => id === question) : questionsOf(all, task))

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

/** Whether a new mark replaces the old one. */
export const isSingleChoice = (question: Question | undefined): boolean =>
  question?.kind === 'choice' && question.choices.filter(({ correct }) => correct).length === 1

/** The present answer in the form of `quorate quiz`, such as `a,c`. */
export const formatQuizAnswer = (quiz: QuizState, question: Question): string =>
  question.kind === 'number' ? quiz.typed : quiz.marked.map(choiceLetter).join(',')

/** Whether a key belongs to a number, be it in the full-width form of Chinese input methods. */
export const isOfNumber = (key: string): boolean => /^[-+.,。\d]$/.test(key.normalize('NFKC'))

/** The first question that has not been answered correctly. If there is none, all are asked once more. */
export const findOpening = (
  questions: readonly Question[],
  understood: readonly string[]
): Pick<QuizState, 'question' | 'isPractice'> | undefined => {
  const open = questions.find(({ id }) => !understood.includes(id))
  const first = open ?? questions[0]
  return first && { question: first.id, isPractice: open === undefined }
}

/** The next question that has not been answered correctly; after the last one, the search goes on from the first. */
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
