// This module handles predictions on the command line: in a learner's lesson, and in `quiz --skip`.

import { applyPredictionView, listChoices } from '../../authoring/site/handout.ts'
import { callError } from '../../base/errors.ts'
import type { CourseLab, Lesson } from '../../course/course.ts'
import { readLessonText } from '../../course/lesson/lesson.ts'
import { formatQuotation, listPredictions } from '../../course/lesson/predictions.ts'
import type { Language } from '../../i18n/messages.ts'
import type { Study } from '../../progress/study/study.ts'
import { isAnswered, skipQuestion } from '../../testbed/actions/answers.ts'
import type { CliContext } from '../context.ts'

/** Removes the outcomes of the predictions that are still open from a lesson. */
export const hideOpenOutcomes = (
  lesson: Lesson,
  lab: CourseLab,
  study: Study,
  { locale, messages: { predictions: words } }: Language
): Lesson =>
  applyPredictionView(lesson, lab, {
    question: (question) =>
      formatQuotation(
        words.ask(question.question[locale]),
        ...(isAnswered(study, lab, question)
          ? []
          : [listChoices(question, locale), words.commands({ lab: lab.id, id: question.id })])
      ),
    outcome: (question, text) => (isAnswered(study, lab, question) ? text : formatQuotation(words.hidden))
  })

/** Runs `quorate quiz LAB --skip ID…`. @throws call error `not-a-prediction` */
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
