// The pages of a lab that are Markdown: lesson, sheet, questions and solutions.

import { readSheet } from '../course/challenge/sheet.ts'
import type { CourseLab, Lesson } from '../course/course.ts'
import { hideAnswers } from '../course/lesson/gaps.ts'
import { listPredictions, quote, showPredictions } from '../course/lesson/predictions.ts'
import { choiceLetter } from '../course/quiz.ts'
import type { Question } from '../course/schema/question.ts'
import { solutionScripts } from '../course/scripts.ts'
import { showScenes } from '../quorum-model/scene.ts'
import { readText } from '../text/decode.ts'
import type { Edition } from './edition.ts'
import { listChoices, withOutcomesAtEnd } from './handout.ts'

export const joinSections = (lesson: Lesson): string => lesson.map(({ markdown }) => markdown).join('\n')

const paragraphs = (...parts: readonly string[]): string => parts.filter((part) => part !== '').join('\n\n')

const listItem = (mark: string, text: string): string =>
  `${mark} ${text.trim().replaceAll('\n', `\n${' '.repeat(mark.length + 1)}`)}`

/** The letters of the right choices, or the number or its formula. */
export const rightAnswerOf = (question: Question): string =>
  question.kind === 'choice'
    ? question.choices.flatMap(({ correct }, index) => (correct ? choiceLetter(index) : [])).join(', ')
    : formulaOf(question.answer)

const formulaOf = (answer: number | string): string => String(answer).replace(/\b[a-z][A-Za-z0-9]*\b(?!\()/g, '‹$&›')

/** The right answer, and why each other one is wrong. */
const answerKey = (question: Question, { locale, messages: { site: words } }: Edition): string => {
  if (question.kind === 'choice')
    return question.choices
      .map(({ text, correct, explain }, index) => {
        const mark = correct ? `**${words.right}**` : words.wrong
        return listItem('-', paragraphs(`${choiceLetter(index)}) ${text[locale]}`, quote(`${mark} ${explain[locale]}`)))
      })
      .join('\n')
  const answer = words.answer({ answer: rightAnswerOf(question), tolerance: question.tolerance })
  const wrong = question.misconceptions.map(
    ({ answer, explain }) => `${words.wrongAnswer(formulaOf(answer))} ${explain[locale]}`
  )
  return quote(`${answer} ${question.explain[locale]}`, ...wrong)
}

/** The instructor's lesson keeps the answers of its gaps, and has each outcome in its place. */
export const lessonText = (lab: CourseLab, written: Lesson, edition: Edition): string => {
  const { locale, messages } = edition
  const lesson = written.map((page) => ({
    ...page,
    markdown: showScenes(page.markdown, messages, messages.quorumModel.howToPlay.elsewhere)
  }))
  if (!edition.hasAnswers) return hideAnswers(joinSections(withOutcomesAtEnd(lesson, lab, edition)))
  const text = joinSections(lesson)
  const asked = listPredictions(text, lab.quiz)
  return showPredictions(text, lab.quiz, {
    question: (question) =>
      quote(
        messages.predictions.askNumbered({ number: asked.indexOf(question) + 1, question: question.question[locale] }),
        answerKey(question, edition)
      ),
    outcome: (_, outcome) => outcome
  })
}

export const sheetText = async (lab: CourseLab, edition: Edition): Promise<string> =>
  joinSections(await readSheet(lab, edition))

/** Empty if the lab has only predictions, which stand in its lesson. */
export const questionsText = (lab: CourseLab, lesson: Lesson, edition: Edition): string => {
  const { locale, messages, hasAnswers } = edition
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
      hasAnswers ? answerKey(question, edition) : listChoices(question, locale)
    ])
  )
}

/** A fence that is longer than any run of backticks in the code. */
const fenced = (code: string): string => {
  const fence = '`'.repeat(Math.max(2, ...(code.match(/`+/g) ?? []).map(({ length }) => length)) + 1)
  return `${fence}file\n${code.trimEnd()}\n${fence}`
}

/** For each task its hints, and the script of the reference solution. */
export const solutionsText = async (
  lab: CourseLab,
  { locale, messages: { site: words } }: Edition
): Promise<string> => {
  const scripts = await solutionScripts(lab)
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
