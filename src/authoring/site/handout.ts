// This module shows the predictions of a lesson to readers who cannot answer them in Quorate.

import type { CourseLab, Lesson } from '../../course/course.ts'
import { formatQuotation, type PredictionView, showPredictions } from '../../course/lesson/predictions.ts'
import { getChoiceLetter } from '../../course/quiz.ts'
import type { Question } from '../../course/schema/question.ts'
import type { Language, Locale } from '../../i18n/messages.ts'

/** Lists the choices with the letters that `quiz --answer` takes. */
export const listChoices = (question: Question, locale: Locale): string =>
  question.kind === 'choice'
    ? question.choices.map(({ text }, index) => `- ${getChoiceLetter(index)}) ${text[locale]}`).join('\n')
    : ''

export const applyPredictionView = (lesson: Lesson, { quiz }: CourseLab, view: PredictionView): Lesson =>
  lesson.map((section) => ({ ...section, markdown: showPredictions(section.markdown, quiz, view) }))

/** Prepares a lesson for paper. Its predictions get numbers, and their outcomes are on a last page. */
export const moveOutcomesToEnd = (
  lesson: Lesson,
  lab: CourseLab,
  { locale, messages: { predictions: words } }: Language
): Lesson => {
  const outcomes = new Map<Question, string[]>()
  const numberOf = (question: Question): number => [...outcomes.keys()].indexOf(question) + 1
  const pages = applyPredictionView(lesson, lab, {
    question: (question) => {
      outcomes.set(question, [])
      const asked = words.askNumbered({ number: numberOf(question), question: question.question[locale] })
      return formatQuotation(asked, listChoices(question, locale))
    },
    outcome: (question, text) => {
      outcomes.get(question)?.push(text)
      return formatQuotation(words.atEnd(numberOf(question)))
    }
  })
  if (outcomes.size === 0) return pages
  const told = [...outcomes].flatMap(([question, texts]) => [
    `### ${words.numbered(numberOf(question))}`,
    formatQuotation(question.question[locale]),
    ...texts
  ])
  return [...pages, { heading: words.outcomes, markdown: `${[`## ${words.outcomes}`, ...told].join('\n\n')}\n` }]
}
