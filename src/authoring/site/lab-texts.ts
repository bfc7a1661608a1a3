// This module writes the pages of a lab that are Markdown: lesson, questions and solutions.

import { readText } from '../../base/files/read-text.ts'
import type { CourseLab, Lesson } from '../../course/course.ts'
import { evaluateFormula, parseFormula } from '../../course/formula.ts'
import { showOptional } from '../../course/lesson/optional.ts'
import { formatQuotation, listPredictions, showPredictions } from '../../course/lesson/predictions.ts'
import { labelAllVariants } from '../../course/lesson/variants.ts'
import { getChoiceLetter } from '../../course/quiz.ts'
import type { Question } from '../../course/schema/question.ts'
import { listSolutionScripts } from '../../course/scripts.ts'
import type { Edition } from './edition.ts'
import { listChoices } from './handout.ts'
import { foldMarkdown } from './markdown.ts'

export const joinSections = (lesson: Lesson): string => lesson.map(({ markdown }) => markdown).join('\n')

const paragraphs = (...parts: readonly string[]): string => parts.filter((part) => part !== '').join('\n\n')

const listItem = (mark: string, text: string): string =>
  `${mark} ${text.trim().replaceAll('\n', `\n${' '.repeat(mark.length + 1)}`)}`

/** A number stays unchanged. A formula is worked out with the sample values. */
const workOut = (answer: number | string, { values, samples }: Edition): string => {
  if (typeof answer === 'number') return `\`${answer}\``
  const filled = answer.replace(/\b[a-z][A-Za-z0-9]*\b(?!\()/g, (name) => String(samples[name] ?? name))
  const result = Number(evaluateFormula(parseFormula(answer), values).toFixed(4))
  return /[-+*/^(]/.test(answer) ? `\`${filled} = ${result}\`` : `\`${filled}\``
}

/** Returns the texts of the right choices, or the right number. */
export const describeRightAnswer = (question: Question, edition: Edition): string =>
  question.kind === 'choice'
    ? question.choices.flatMap(({ correct, text }) => (correct ? text[edition.locale].trim() : [])).join(' ')
    : workOut(question.answer, edition)

/** Formats the right answer, and says why each other answer is wrong. */
const answerKey = (question: Question, edition: Edition): string => {
  const { locale } = edition
  const words = edition.messages.site
  if (question.kind === 'choice')
    return question.choices
      .map(({ text, correct, explain }, index) => {
        const mark = correct ? `**${words.right}**` : words.wrong
        return listItem(
          '-',
          paragraphs(`${getChoiceLetter(index)}) ${text[locale]}`, formatQuotation(`${mark} ${explain[locale]}`))
        )
      })
      .join('\n')
  const answer = words.answer({ answer: workOut(question.answer, edition), tolerance: question.tolerance })
  const wrong = question.misconceptions.map(
    ({ answer, explain }) => `${words.wrongAnswer(workOut(answer, edition))} ${explain[locale]}`
  )
  return formatQuotation(`${answer} ${question.explain[locale]}`, ...wrong)
}

const askQuestion = (question: Question, edition: Edition): string =>
  edition.hasAnswers ? answerKey(question, edition) : listChoices(question, edition.locale)

/** Lists the text of each part. A learner unfolds the outcome of a prediction, and the instructor sees it at once. */
export const listLessonTexts = (lab: CourseLab, lesson: Lesson, edition: Edition): readonly string[] => {
  const { locale, messages, hasAnswers } = edition
  const asked = listPredictions(joinSections(lesson), lab.quiz)
  const { variant, optional } = messages.lessonParts
  // The markers of variants stay, because the page makes tabs of them. The label is for paper and without scripts.
  const labelled = labelAllVariants(
    lesson,
    (name) => `<!-- variant ${name} -->\n\n${variant(name)}`,
    '<!-- end variants -->'
  )
  return labelled.map(({ markdown }) =>
    showPredictions(showOptional(markdown, formatQuotation(optional)), lab.quiz, {
      question: (question) =>
        formatQuotation(
          messages.predictions.askNumbered({
            number: asked.indexOf(question) + 1,
            question: question.question[locale]
          }),
          askQuestion(question, edition)
        ),
      outcome: (question, outcome) =>
        hasAnswers ? outcome : foldMarkdown(messages.site.showOutcome(asked.indexOf(question) + 1), outcome)
    })
  )
}

/** The result is empty if the lab has only predictions, which stand in its lesson. */
export const formatQuestions = (lab: CourseLab, lesson: Lesson, edition: Edition): string => {
  const { locale, messages } = edition
  const words = messages.site
  const predictions = listPredictions(joinSections(lesson), lab.quiz)
  const questions = lab.quiz.filter((question) => !predictions.includes(question))
  if (questions.length === 0) return ''
  return paragraphs(
    `# ${words.pageOfLab({ lab: lab.title[locale], page: words.pages.questions })}`,
    words.aboutQuestions,
    ...questions.flatMap((question, index) => [
      `### ${words.question({ number: index + 1, points: question.points })}`,
      question.question[locale],
      askQuestion(question, edition)
    ])
  )
}

/** The fence is longer than any run of backticks in the code. */
const fenced = (code: string): string => {
  const fence = '`'.repeat(Math.max(2, ...(code.match(/`+/g) ?? []).map(({ length }) => length)) + 1)
  return `${fence}sh\n${code.trimEnd()}\n${fence}`
}

/** Formats the hints of each task, and the script of its reference solution. */
export const formatSolutions = async (
  lab: CourseLab,
  { locale, messages: { site: words } }: Edition
): Promise<string> => {
  const scripts = await listSolutionScripts(lab)
  const tasks = lab.tasks.map(async ({ id, title, hints }) => {
    const script = scripts.find(({ task }) => task === id)
    return paragraphs(
      `## ${title[locale]}`,
      hints.length === 0 ? '' : `### ${words.hints}`,
      hints.map((hint, index) => listItem(`${index + 1}.`, hint[locale])).join('\n'),
      ...(script ? [`### ${words.script}`, fenced(await readText(script.file))] : [])
    )
  })
  return paragraphs(
    `# ${words.pageOfLab({ lab: lab.title[locale], page: words.pages.solutions })}`,
    scripts.length === 0 ? '' : words.aboutScripts,
    ...(await Promise.all(tasks))
  )
}
