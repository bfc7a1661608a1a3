import type { CourseLab, LessonSection } from '../../course/course.ts'
import { listPredictions, quote, showPredictions } from '../../course/lesson/predictions.ts'
import type { Question } from '../../course/schema/question.ts'
import { fill, type Values } from '../../course/variables.ts'
import type { Language } from '../../i18n/messages.ts'
import type { LabProgress } from '../../score/progress.ts'

type Answers = LabProgress['answers'] | undefined

/** The prediction that the keys answer or skip: the first open one of a page. */
export const findOpenPrediction = (markdown: string, { quiz }: CourseLab, answers: Answers): Question | undefined =>
  listPredictions(markdown, quiz).find(({ id }) => answers?.[id] === undefined)

/** A page without the outcomes of its open predictions. The choices are on the screen of the question. */
export const withPredictions = (
  section: LessonSection,
  lab: CourseLab,
  answers: Answers,
  values: Values,
  { locale, messages: { predictions: words } }: Language
): LessonSection => {
  const first = findOpenPrediction(section.markdown, lab, answers)
  const isOpen = ({ id }: Question): boolean => answers?.[id] === undefined
  const markdown = showPredictions(section.markdown, lab.quiz, {
    question: (question) =>
      quote(
        words.ask(fill(question.question[locale], values)),
        question === first ? words.keys : isOpen(question) ? words.earlierFirst : ''
      ),
    outcome: (question, text) => (isOpen(question) ? quote(words.hiddenInUi) : text)
  })
  return { ...section, markdown }
}
