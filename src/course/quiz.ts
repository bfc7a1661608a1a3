import { createHash } from 'node:crypto'
import type { LocalizedText } from '../i18n/messages.ts'
import { evaluateFormula, parseFormula } from './formula.ts'
import type { Question } from './schema/question.ts'
import { fillText, type Values } from './variables.ts'

type ChoiceQuestion = Extract<Question, { kind: 'choice' }>
type NumberQuestion = Extract<Question, { kind: 'number' }>

export type Answer =
  { readonly kind: 'choice'; readonly chosen: readonly number[] } | { readonly kind: 'number'; readonly value: number }

export interface Verdict {
  readonly right: boolean
  readonly points: number
  /** A verdict is partial if all chosen answers are right, but other right answers are missing. */
  readonly isPartial?: true
  /** The texts explain each chosen answer, the misconception that leads to the number, or the question. */
  readonly explanations: readonly LocalizedText[]
}

/** Lists the questions of one task, or all questions if `task` is undefined. */
export const listTaskQuestions = (quiz: readonly Question[], task: string | undefined): readonly Question[] =>
  task === undefined ? quiz : quiz.filter((question) => question.task === task)

/**
 * Shuffles the choices of a question by the learner's seed. So the right choice has no usual place, and neighbours
 * cannot compare letters.
 */
export const shuffleChoices = (question: Question, seed: string): Question => {
  if (question.kind !== 'choice') return question
  const ranked = question.choices.map((choice, index) => ({
    choice,
    rank: createHash('sha256').update(`${seed}\n${question.id}\n${index}`).digest('hex')
  }))
  return { ...question, choices: ranked.sort((a, b) => (a.rank < b.rank ? -1 : 1)).map(({ choice }) => choice) }
}

/** Returns the letter of a choice, beginning with `a`. */
export const getChoiceLetter = (index: number): string => String.fromCharCode('a'.charCodeAt(0) + index)

/** Parses a typed answer: letters or numbers of choices (`a`, `a,c`, `1`), or a number. */
export const readAnswer = (question: Question, typed: string): Answer | undefined => {
  // NFKC is needed because an input method for Chinese may type full-width digits, letters and commas.
  const text = typed.slice(0, 200).normalize('NFKC').trim().toLowerCase()
  if (text === '') return undefined
  return question.kind === 'number' ? readNumber(text) : readChoices(question, text)
}

/** This pattern matches a unit such as `min` or `%`, but no English or Chinese word that multiplies the number. */
const unit = /(?<=[\d.])\s*(?!(?:k|mio|million|thousand)\.?$|[\u767e\u5343\u4e07\u4ebf])[\p{L}%][\p{L}%/]*\.?$/u

/** Each notation of a number comes with its separator of thousands. `1,234` is ambiguous, and fits no notation. */
const notations: readonly (readonly [RegExp, RegExp])[] = [
  [/^(?:\d+\.?\d*|\.\d+)$/, /^$/],
  [/^(?![1-9]\d{0,2},\d{3}$)\d*,\d+$/, /^$/],
  [/^\d{1,3}(?:[ '’]\d{3})+(?:[.,]\d+)?$/, /[ '’]/g],
  [/^\d{1,3}(?:,\d{3})+(?:\.\d+|,\d{3})$/, /,/g],
  [/^\d{1,3}(?:\.\d{3})+(?:,\d+|\.\d{3})$/, /\./g]
]

const readNumber = (text: string): Answer | undefined => {
  const bare = text.replaceAll('。', '.').replace(unit, '')
  const digits = bare.replace(/^[-+−]/, '')
  const [, thousands] = notations.find(([pattern]) => pattern.test(digits)) ?? []
  if (thousands === undefined) return undefined
  const value = Number(digits.replace(thousands, '').replace(',', '.'))
  return Number.isFinite(value) ? { kind: 'number', value: /^[-−]/.test(bare) ? -value : value } : undefined
}

const readChoices = (question: ChoiceQuestion, text: string): Answer | undefined => {
  const names = question.choices.map((_, index) => [getChoiceLetter(index), String(index + 1)])
  const chosen = text
    .split(/[\s,、]+/)
    .filter((word) => word !== '')
    .map((word) => names.findIndex((name) => name.includes(word)))
  return chosen.length === 0 || chosen.includes(-1) ? undefined : { kind: 'choice', chosen: [...new Set(chosen)] }
}

/** Judges an answer. A choice is wrong for a question about a number, and vice versa. */
export const judgeAnswer = (question: Question, answer: Answer, values: Values): Verdict => {
  if (question.kind === 'choice' && answer.kind === 'choice') return judgeChoice(question, answer.chosen, values)
  if (question.kind === 'number' && answer.kind === 'number') return judgeNumber(question, answer.value, values)
  return { right: false, points: 0, explanations: [] }
}

const judgeChoice = (question: ChoiceQuestion, chosen: readonly number[], values: Values): Verdict => {
  const right = question.choices.every((choice, index) => choice.correct === chosen.includes(index))
  const explanations = question.choices.filter((_, index) => chosen.includes(index)).map((choice) => choice.explain)
  const isPartial = !right && chosen.every((index) => question.choices[index]?.correct === true)
  return { ...verdict(question, right, explanations, values), ...(isPartial ? { isPartial } : {}) }
}

const judgeNumber = (question: NumberQuestion, given: number, values: Values): Verdict => {
  const meets = (answer: number | string): boolean =>
    Math.abs(given - numberOf(answer, values)) <= question.tolerance + Number.EPSILON * Math.abs(given)
  const right = meets(question.answer)
  const shown = right ? undefined : question.misconceptions.find((misconception) => meets(misconception.answer))
  return verdict(question, right, [shown?.explain ?? question.explain], values)
}

const verdict = (question: Question, right: boolean, texts: readonly LocalizedText[], values: Values): Verdict => ({
  right,
  points: right ? question.points : 0,
  explanations: texts.map((text) => fillText(text, values))
})

const numberOf = (answer: number | string, values: Values): number =>
  typeof answer === 'number' ? answer : evaluateFormula(parseFormula(answer), values)
