// Predictions on the command line: in a learner's lesson, in a handout, and `quiz --skip`.

import { callError } from '../../common/errors.ts'
import type { CourseLab, Lesson } from '../../course/course.ts'
import { readLessonText } from '../../course/lesson/lesson.ts'
import { listPredictions, type PredictionView, quote, showPredictions } from '../../course/lesson/predictions.ts'
import { choiceLetter } from '../../course/quiz.ts'
import type { Question } from '../../course/schema/question.ts'
import type { Language, Locale } from '../../i18n/messages.ts'
import { isAnswered, skipQuestion } from '../../lab/actions/answers.ts'
import type { Study } from '../../lab/study/study.ts'
import type { CliContext } from '../context.ts'

/** With the letters that `quiz --answer` takes. */
export const listChoices = (question: Question, locale: Locale): string =>
  question.kind === 'choice'
    ? question.choices.map(({ text }, index) => `- ${choiceLetter(index)}) ${text[locale]}`).join('\n')
    : ''

const showIn = (lesson: Lesson, { quiz }: CourseLab, view: PredictionView): Lesson =>
  lesson.map((section) => ({ ...section, markdown: showPredictions(section.markdown, quiz, view) }))

/** A lesson without the outcomes of the predictions that are still open. */
export const withOwnOutcomes = (
  lesson: Lesson,
  lab: CourseLab,
  study: Study,
  { locale, messages: { predictions: words } }: Language
): Lesson =>
  showIn(lesson, lab, {
    question: (question) =>
      quote(
        words.ask(question.question[locale]),
        ...(isAnswered(study, lab, question)
          ? []
          : [listChoices(question, locale), words.commands({ lab: lab.id, id: question.id })])
      ),
    outcome: (question, text) => (isAnswered(study, lab, question) ? text : quote(words.hidden))
  })

/** A lesson for paper: its predictions have numbers, and their outcomes are on a last page. */
export const withOutcomesAtEnd = (
  lesson: Lesson,
  lab: CourseLab,
  { locale, messages: { predictions: words } }: Language
): Lesson => {
  const outcomes = new Map<Question, string[]>()
  const numberOf = (question: Question): number => [...outcomes.keys()].indexOf(question) + 1
  const pages = showIn(lesson, lab, {
    question: (question) => {
      outcomes.set(question, [])
      const asked = words.askNumbered({ number: numberOf(question), question: question.question[locale] })
      return quote(asked, listChoices(question, locale))
    },
    outcome: (question, text) => {
      outcomes.get(question)?.push(text)
      return quote(words.atEnd(numberOf(question)))
    }
  })
  if (outcomes.size === 0) return pages
  const told = [...outcomes].flatMap(([question, texts]) => [
    `### ${words.numbered(numberOf(question))}`,
    quote(question.question[locale]),
    ...texts
  ])
  return [...pages, { heading: words.outcomes, markdown: `${[`## ${words.outcomes}`, ...told].join('\n\n')}\n` }]
}

/** `quorate quiz LAB --skip ID…` @throws call error `not-a-prediction` */
export const skipPredictions = async (
  context: CliContext,
  study: Study,
  lab: CourseLab,
  ids: readonly string[]
): Promise<number> => {
  const predictions = listPredictions(await readLessonText(lab, context.locale), lab.quiz)
  const known = predictions.map(({ id }) => id)
  const unknown = ids.find((id) => !known.includes(id))
  if (unknown !== undefined) throw callError('not-a-prediction', { id: unknown.slice(0, 80), known: known.join(', ') })
  const skipped = predictions.filter(({ id }) => ids.includes(id))
  for (const question of skipped) await skipQuestion(context.home, study, lab, question)
  if (context.json) context.printJson({ lab: lab.id, skipped: skipped.map(({ id }) => id) })
  else context.print(context.messages.predictions.skipped)
  return 0
}
