// An answer in the journal keeps its meaning when the course changes: its line says what was asked.

import { hash } from 'node:crypto'
import { judgeAnswer, readAnswer, type Verdict } from '../../course/quiz.ts'
import type { Question } from '../../course/schema/question.ts'
import type { Values } from '../../course/variables.ts'
import type { LocalizedText } from '../../i18n/messages.ts'
import type { JournalEvent } from '../journal/journal-line.ts'

export type RecordedAnswer = Pick<Extract<JournalEvent, { event: 'answered' }>, 'answer' | 'asked'>
type Asked = NonNullable<RecordedAnswer['asked']>
type Choice = Extract<Question, { kind: 'choice' }>['choices'][number]

const hashText = ({ en }: LocalizedText): string => hash('sha256', en).slice(0, 8)

const hashChoices = (question: Question): string[] =>
  question.kind === 'choice' ? question.choices.map(({ text }) => hashText(text)) : []

/** @param question must have its choices in the order of the course */
export const describeAsked = (question: Question, values: Values): Asked => {
  const text = hashText(question.question)
  if (question.kind === 'choice') return { text, choices: hashChoices(question) }
  const words: readonly string[] = `${question.question.en} ${question.answer}`.match(/\w+/g) ?? []
  const numbers = Object.entries(values).flatMap(([name, value]) =>
    typeof value === 'number' && words.includes(name) ? [[name, value] as const] : []
  )
  return { text, values: Object.fromEntries(numbers) }
}

/** Tells whether the learner saw today's texts of a question, in any order. A line without `asked` gives false. */
export const hasSameTexts = (question: Question, { asked }: RecordedAnswer): boolean =>
  asked?.text === hashText(question.question) &&
  hashChoices(question).sort().join() === (asked.choices ?? []).toSorted().join()

/** Puts today's choices in the order that the learner saw. A reworded choice takes the next unmatched place. */
const orderAsAsked = (choices: readonly Choice[], hashes: readonly string[]): readonly (Choice | undefined)[] => {
  const rest = [...choices]
  const take = (wanted: string): Choice | undefined => {
    const place = rest.findIndex(({ text }) => hashText(text) === wanted)
    return place === -1 ? undefined : rest.splice(place, 1)[0]
  }
  return hashes.map(take).map((choice) => choice ?? rest.shift())
}

const restoreAskedQuestion = (question: Question, hashes: Asked['choices']): Question => {
  if (question.kind !== 'choice' || hashes === undefined) return question
  const nothing = { en: '', 'zh-CN': '' }
  const removed: Choice = { text: nothing, explain: nothing, correct: false }
  return { ...question, choices: orderAsAsked(question.choices, hashes).map((choice) => choice ?? removed) }
}

/** Judges an answer by today's key, with the choices and numbers that were shown. Unreadable answers get no verdict. */
export const judgeRecordedAnswer = (
  today: Question,
  { answer, asked }: RecordedAnswer,
  values: Values
): (Verdict & { readonly chosen: readonly LocalizedText[] }) | undefined => {
  const question = restoreAskedQuestion(today, asked?.choices)
  const given = readAnswer(question, answer)
  if (given === undefined) return undefined
  const choices =
    question.kind === 'choice' && given.kind === 'choice'
      ? given.chosen.flatMap((at) => question.choices[at] ?? [])
      : []
  return { ...judgeAnswer(question, given, { ...values, ...asked?.values }), chosen: choices.map(({ text }) => text) }
}

export const isRightAnswer = (today: Question, recorded: RecordedAnswer, values: Values): boolean =>
  judgeRecordedAnswer(today, recorded, values)?.right === true
