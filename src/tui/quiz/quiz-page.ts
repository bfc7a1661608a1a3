import type { CourseLab } from '../../course/course.ts'
import { getChoiceLetter, listTaskQuestions } from '../../course/quiz.ts'
import type { Question } from '../../course/schema/question.ts'
import { fillPlaceholders as fillIn, type Values } from '../../course/variables.ts'
import type { Language } from '../../i18n/messages.ts'
import type { Study } from '../../progress/study/study.ts'
import { type MarkdownPage, renderInline } from '../../render/markdown/render.ts'
import { measureWidth } from '../../render/terminal/cells.ts'
import { type Given, isAnswered, remarkOnPoints } from '../../testbed/actions/answers.ts'
import { cursorSign, outcomeIcons } from '../frame/theme.ts'
import { findNextQuestion, isSingleChoice, listQuizQuestions, type QuizState } from './quiz.ts'

type Choices = Extract<Question, { kind: 'choice' }>['choices']

/** The page has a question as rows, and the first and last row of each choice. */
export interface QuizPage {
  readonly rows: readonly string[]
  readonly choices: readonly { readonly first: number; readonly last: number }[]
}

/** Draws a question with its choices, and after the answer with the verdict. */
export const drawQuiz = (
  quiz: QuizState,
  question: Question,
  lab: CourseLab,
  study: Study,
  language: Language,
  page: MarkdownPage
): QuizPage => {
  const { locale, messages } = language
  const title = quiz.isPrediction ? messages.predictions.title : quiz.repeat && messages.today.place(quiz.repeat)
  const head = [
    ...(title ? quiet(title, page) : headRows(quiz, question, lab, study, language, page)),
    '',
    ...renderInline(fillIn(question.question[locale], study.values), page).map((row) => page.paint('strong', row)),
    ''
  ]
  const choices = question.kind === 'choice' ? choiceRows(quiz, question.choices, study.values, language, page) : []
  const typed = `${messages.cli.quiz.askNumber}${page.paint('strong', quiz.typed)}${quiz.given === undefined ? '_' : ''}`
  const asked = question.kind === 'choice' ? choices.flat() : [typed]
  const below =
    quiz.given === undefined
      ? remarkRows(quiz, question, lab, study, language, page)
      : verdictRows(quiz.given, quiz, question, lab, study, language, page)
  return {
    rows: [...head, ...asked, '', ...below],
    choices: choices.map((rows, index) => {
      const first = head.length + choices.slice(0, index).reduce((sum, before) => sum + before.length, 0)
      return { first, last: first + rows.length - 1 }
    })
  }
}

const quiet = (text: string, page: MarkdownPage): readonly string[] =>
  renderInline(text, page).map((row) => page.paint('quiet', row))

/** Makes rows with a hanging indent. `first` stands before the first row. */
const hanging = (first: string, markdown: string, { columns, paint }: MarkdownPage): readonly string[] => {
  const width = measureWidth(first)
  return renderInline(markdown, { columns: Math.max(1, columns - width), paint }).map(
    (row, index) => (index === 0 ? first : ' '.repeat(width)) + row
  )
}

/** Draws the position in the quiz, and an icon for each question if all fit. The present icon is in brackets. */
const headRows = (
  { task: scope }: QuizState,
  question: Question,
  lab: CourseLab,
  study: Study,
  { locale, messages }: Language,
  page: MarkdownPage
): readonly string[] => {
  const { columns, paint } = page
  const questions = listTaskQuestions(lab.quiz, scope)
  const task = lab.tasks.find(({ id }) => id === question.task)
  const place = messages.tui.quiz.place({
    at: questions.findIndex(({ id }) => id === question.id) + 1,
    of: questions.length,
    points: question.points
  })
  const strip = questions.map((each) => {
    const { sign, tone } = iconOf(each, lab, study)
    return each.id === question.id ? `[${paint(tone, sign)}]` : ` ${paint(tone, sign)} `
  })
  return [
    ...(strip.length * 3 <= columns && !paint.spoken ? [strip.join('')] : []),
    ...quiet(task === undefined ? place : `${place} · ${fillIn(task.title[locale], study.values)}`, page)
  ]
}

const iconOf = (question: Question, lab: CourseLab, study: Study) => {
  if (study.workspace.rules.hidesVerdicts && isAnswered(study, lab, question))
    return { sign: '●', tone: 'accent' } as const
  if (study.progress.get(lab.id)?.understood.includes(question.id) === true) return outcomeIcons.pass
  return isAnswered(study, lab, question) ? outcomeIcons.fail : outcomeIcons['not-yet']
}

const choiceRows = (
  { cursor, marked, given }: QuizState,
  choices: Choices,
  values: Values,
  { locale, messages }: Language,
  page: MarkdownPage
): readonly (readonly string[])[] =>
  choices.map(({ text }, index) => {
    if (page.paint.spoken) {
      const { chosen, marked: markedWords } = messages.tui.spoken
      const said = fillIn(text[locale], values)
      const state = marked.includes(index) ? markedWords(said) : said
      const isAt = given === undefined && index === cursor
      return hanging(`${getChoiceLetter(index)}) `, isAt ? chosen(state) : state, page)
    }
    const sign = given === undefined && index === cursor ? page.paint('accent', cursorSign) : ' '
    const box = marked.includes(index) ? '[x]' : '[ ]'
    return hanging(`${sign} ${box} ${getChoiceLetter(index)}) `, fillIn(text[locale], values), page)
  })

/** Draws the remarks for the time before the answer. */
const remarkRows = (
  { isPractice }: QuizState,
  question: Question,
  lab: CourseLab,
  study: Study,
  { messages }: Language,
  page: MarkdownPage
): readonly string[] => [
  ...(question.kind === 'choice'
    ? quiet(messages.tui.quiz[isSingleChoice(question) ? 'choose' : 'chooseSeveral'], page)
    : []),
  ...quiet(
    study.workspace.rules.hidesVerdicts
      ? messages.exam.lastCounts
      : remarkOnPoints(question, isPractice || isAnswered(study, lab, question), messages),
    page
  )
]

/** Says whether the answer was right, why, and what comes next. Each marked choice has its own explanation. */
const verdictRows = (
  given: Given,
  quiz: QuizState,
  question: Question,
  lab: CourseLab,
  study: Study,
  { locale, messages }: Language,
  page: MarkdownPage
): readonly string[] => {
  const { marked } = quiz
  const { hidesVerdicts } = study.workspace.rules
  if (quiz.isPrediction)
    return [...renderInline(messages.predictions.noted, page), '', ...quiet(messages.tui.quiz.last, page)]
  const words = messages.cli.quiz
  const { sign, tone } = given.right ? outcomeIcons.pass : outcomeIcons.fail
  const mark = given.right ? words.right : given.isPartial === true ? words.partly : words.wrong
  const reasons = given.explanations.flatMap((explanation, index) => {
    const choice = marked.length > 1 ? marked[index] : undefined
    if (choice === undefined || question.kind !== 'choice') return hanging('', explanation[locale], page)
    const verdict = question.choices[choice]?.correct ? words.right : words.wrong
    return hanging(`${getChoiceLetter(choice)}) `, messages.cli.sentences([verdict, explanation[locale]]), page)
  })
  const understood = [...(study.progress.get(lab.id)?.understood ?? []), ...(hidesVerdicts ? [quiz.question] : [])]
  const next = findNextQuestion(listQuizQuestions(lab.quiz, quiz), quiz, understood)
  return [
    ...(hidesVerdicts
      ? renderInline(messages.exam.noted, page)
      : hanging(page.paint.spoken ? '' : `${page.paint(tone, sign)} `, mark, page)),
    ...reasons,
    ...(given.counts ? [] : quiet(remarkOnPoints(question, true, messages), page)),
    ...(given.passesLab ? renderInline(messages.tui.quiz.passed, page).map((row) => page.paint('good', row)) : []),
    '',
    ...quiet(next === undefined && !quiz.repeat ? messages.tui.quiz.last : messages.tui.quiz.next, page)
  ]
}
