import type { CourseLab, LessonSection } from '../../course/course.ts'
import {
  formatQuotation,
  listOutcomes,
  listPredictions,
  type Outcome,
  showPredictions
} from '../../course/lesson/predictions.ts'
import { judgeAnswer, readAnswer } from '../../course/quiz.ts'
import type { Question } from '../../course/schema/question.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import type { Language } from '../../i18n/messages.ts'
import type { Study } from '../../progress/study/study.ts'

/** The outcomes of a lab depend on these values. `blocks` count as run, each as `nameBlock` gives it. */
export interface Watched {
  readonly lab: CourseLab
  readonly study: Study
  readonly blocks: readonly string[]
}

export const nameBlock = (lab: CourseLab, id: string): string => `${lab.id} ${id}`

const findAnswer = ({ lab, study }: Watched, id: string): string | undefined =>
  study.progress.get(lab.id)?.firstAnswers[id]

/** A skipped prediction shows its outcome at once. An answered prediction waits until its command block has run. */
const isShown = (watched: Watched, { id, after }: Outcome): boolean => {
  const answer = findAnswer(watched, id)
  const hasRun = after === undefined || watched.blocks.includes(nameBlock(watched.lab, after))
  return answer === '' || (answer !== undefined && hasRun)
}

/** Finds the prediction that the keys answer or skip, which is the first open prediction of a page. */
export const findOpenPrediction = (markdown: string, watched: Watched): Question | undefined =>
  listPredictions(markdown, watched.lab.quiz).find(({ id }) => findAnswer(watched, id) === undefined)

/** Finds the first outcome of a page that does not show. */
export const findHiddenOutcome = (markdown: string, watched: Watched): Outcome | undefined =>
  listOutcomes(markdown).find((outcome) => !isShown(watched, outcome))

/** The screen of the question gives no verdict, because that would tell the outcome before the learner sees it. */
const describeVerdict = (question: Question, watched: Watched, { locale, messages }: Language): string => {
  const { values, workspace } = watched.study
  const answer = readAnswer(question, findAnswer(watched, question.id) ?? '')
  if (answer === undefined || workspace.rules.hidesVerdicts) return ''
  const { right, explanations } = judgeAnswer(question, answer, values)
  const chosen = answer.kind === 'choice' && question.kind === 'choice' ? answer.chosen : []
  const texts = question.kind === 'choice' ? chosen.map((index) => question.choices[index]?.text[locale]) : []
  const predicted = fillPlaceholders(answer.kind === 'number' ? String(answer.value) : texts.join('; '), values)
  const verdict = messages.predictions[right ? 'right' : 'wrong'](predicted)
  return formatQuotation(messages.cli.sentences([verdict, ...(right ? [] : explanations.map((text) => text[locale]))]))
}

/** Returns a page without its hidden outcomes. The choices are on the screen of the question. */
export const applyPredictions = (section: LessonSection, watched: Watched, language: Language): LessonSection => {
  const { locale, messages } = language
  const words = messages.predictions
  const first = findOpenPrediction(section.markdown, watched)
  const outcomes = listOutcomes(section.markdown)
  const isOpen = ({ id }: Question): boolean => findAnswer(watched, id) === undefined
  const markdown = showPredictions(section.markdown, watched.lab.quiz, {
    question: (question) =>
      formatQuotation(
        words.ask(fillPlaceholders(question.question[locale], watched.study.values)),
        question === first ? words.keys : isOpen(question) ? words.earlierFirst : ''
      ),
    outcome: (question, text, outcome) => {
      if (!isShown(watched, outcome)) return formatQuotation(isOpen(question) ? words.hiddenInUi : words.hiddenUntilRun)
      const isLast = outcomes.findLast(({ id }) => id === question.id)?.line === outcome.line
      return isLast ? `${text}\n\n${describeVerdict(question, watched, language)}` : text
    }
  })
  return { ...section, markdown }
}
