import { callError } from '../../base/errors.ts'
import { findNearest } from '../../base/text/nearest.ts'
import { type CourseLab, isOfQuestions } from '../../course/course.ts'
import { Localization } from '../../course/localization.ts'
import { getChoiceLetter, listTaskQuestions, readAnswer, shuffleChoices, type Verdict } from '../../course/quiz.ts'
import type { Question } from '../../course/schema/question.ts'
import { noteLabOpened, openStudy, requireLabToWorkOn, requireTask, type Study } from '../../progress/study/study.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import { type Given, giveAnswer, isAnswered, remarkOnPoints } from '../../testbed/actions/answers.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { skipPredictions } from '../course/predictions.ts'
import { askLine } from '../output/confirm.ts'

interface Options {
  readonly answer?: string[]
  readonly skip?: string[]
}

/**
 * Runs `quorate quiz [LAB] [TASK] [--answer ID=VALUE…]`, which asks the questions of a lab or of one task,
 * or takes the answers from the call. Without a terminal, the command lists the questions.
 */
export const run: CommandHandler<[string | undefined, string | undefined, Options]> = async (
  context,
  labId,
  taskId,
  { answer, skip }
) => {
  const study = await openStudy(context.home, context.courseFolder)
  const lab = requireLabToWorkOn(study, labId ?? study.current.id)
  if (lab.challenge) throw callError('challenge-no-questions', {})
  if (skip !== undefined) return skipPredictions(context, study, lab, skip)
  const questions = selectQuestions(lab, taskId)
  if (answer === undefined && (context.json || !context.interactive)) {
    return listQuestions(context, study, lab, questions)
  }
  if (isOfQuestions(lab)) await noteLabOpened(context.home, study, lab)
  return answer === undefined ? askAll(context, study, lab, questions) : takeAnswers(context, study, lab, answer)
}

/** Selects the questions of a lab or of one task. @throws call error `questions-none` for a task without questions */
const selectQuestions = (lab: CourseLab, taskId: string | undefined): readonly Question[] => {
  const id = taskId && requireTask(lab, taskId).id
  const found = listTaskQuestions(lab.quiz, id)
  if (id !== undefined && found.length === 0) throw callError('questions-none', { lab: lab.id, task: id })
  return found
}

const give = async (
  context: CliContext,
  study: Study,
  lab: CourseLab,
  question: Question,
  typed: string
): Promise<Given> => {
  const given = await giveAnswer(context.home, study, lab, question, typed)
  if (given === undefined)
    throw callError('answer-not-understood', { question: question.id, answer: typed.slice(0, 80) })
  return given
}

const questionText = (context: CliContext, { values }: Study, lab: CourseLab, question: Question): string => {
  const { paint, columns } = context
  const localization = new Localization({ ...context, values })
  const text = `${lab.quiz.findIndex(({ id }) => id === question.id) + 1}. ${localization.text(question.question)}`
  const choices = question.kind === 'choice' ? question.choices : []
  return [
    ...wrapText(text, columns).map((row) => paint('strong', row)),
    ...choices.flatMap((choice, index) =>
      wrapText(localization.text(choice.text), Math.max(10, columns - 6)).map(
        (row, at) => `   ${at === 0 ? `${getChoiceLetter(index)})` : '  '} ${row}`
      )
    )
  ].join('\n')
}

const verdictText = ({ messages, locale, paint, columns }: CliContext, study: Study, verdict: Verdict): string => {
  if (study.workspace.rules.hidesVerdicts) return messages.exam.noted
  const texts = messages.cli.quiz
  const mark = verdict.right ? texts.right : verdict.isPartial === true ? texts.partly : texts.wrong
  const text = messages.cli.sentences([mark, ...verdict.explanations.map((explanation) => explanation[locale])])
  return wrapText(text, columns)
    .join('\n')
    .replace(mark, paint(verdict.right ? 'good' : 'bad', mark))
}

const listQuestions = async (
  context: CliContext,
  study: Study,
  lab: CourseLab,
  questions: readonly Question[]
): Promise<number> => {
  const { messages } = context
  const localization = new Localization({ ...context, values: study.values })
  const { answers = {}, understood = [] } = study.progress.get(lab.id) ?? {}
  if (context.json) {
    context.printJson({
      lab: lab.id,
      questions: questions.map((question) => ({
        id: question.id,
        ...(question.task === undefined ? {} : { task: question.task }),
        kind: question.kind,
        question: localization.text(question.question),
        points: question.points,
        ...(question.kind === 'choice'
          ? {
              choices: question.choices.map((choice, index) => ({
                letter: getChoiceLetter(index),
                text: localization.text(choice.text)
              }))
            }
          : {}),
        // `right` is about the first answer, which earns the points. `understood` is about any answer.
        ...(answers[question.id] === undefined
          ? {}
          : study.workspace.rules.hidesVerdicts
            ? { answered: true }
            : { right: answers[question.id], understood: understood.includes(question.id) })
      }))
    })
    return 0
  }
  for (const question of questions) {
    context.print(`${questionText(context, study, lab, question)}\n   [${question.id}]`)
  }
  context.print(messages.cli.quiz.howToAnswer(lab.id))
  return 0
}

const takeAnswers = async (
  context: CliContext,
  study: Study,
  lab: CourseLab,
  given: readonly string[]
): Promise<number> => {
  const known = lab.quiz.map(({ id }) => id)
  const parsed = given.map((text) => {
    const [id = '', ...rest] = text.split('=')
    const question = lab.quiz.find((candidate) => candidate.id === id)
    if (question === undefined)
      throw callError('question-unknown', {
        id: id.slice(0, 80),
        nearest: findNearest(id, known),
        known: known.join(', ')
      })
    const typed = rest.join('=')
    // All answers are parsed before the first answer is recorded, so either all answers count or none.
    if (readAnswer(question, typed) === undefined) {
      throw callError('answer-not-understood', { question: id, answer: typed.slice(0, 80) })
    }
    return { question, typed }
  })
  const results = []
  for (const { question, typed } of parsed) {
    const verdict = await give(context, study, lab, question, typed)
    results.push({ question, verdict })
    if (!context.json) {
      context.print(`${question.id}: ${verdictText(context, study, verdict)}`)
      if (!verdict.counts) context.print(remarkOnPoints(question, true, context.messages))
      if (verdict.passesLab) context.print(passedText(context, lab))
    }
  }
  const { hidesVerdicts } = study.workspace.rules
  if (context.json) {
    context.printJson({
      lab: lab.id,
      answers: results.map(({ question, verdict }) => ({
        id: question.id,
        ...(!hidesVerdicts && { right: verdict.right, points: verdict.counts ? verdict.points : 0 }),
        counted: verdict.counts,
        possible: question.points,
        explanations: verdict.explanations.map((explanation) => explanation[context.locale])
      }))
    })
  }
  return hidesVerdicts || results.every(({ verdict }) => verdict.right) ? 0 : 1
}

const passedText = ({ messages, paint }: CliContext, lab: CourseLab): string =>
  paint('good', messages.cli.quiz.passed(lab.id))

/** Asks the questions that have no right answer yet. If there is no such question, all questions are asked again. */
const askAll = async (
  context: CliContext,
  study: Study,
  lab: CourseLab,
  questions: readonly Question[]
): Promise<number> => {
  const { paint, print } = context
  const texts = context.messages.cli.quiz
  const { understood = [] } = study.progress.get(lab.id) ?? {}
  const open = questions.filter(({ id }) => !understood.includes(id))
  const asked = (open.length > 0 ? open : questions).map((question) => shuffleChoices(question, study.seed))
  if (study.workspace.rules.hidesVerdicts) print(paint('quiet', context.messages.exam.lastCounts))
  else if (open.length === 0) print(paint('quiet', texts.practice))
  else if (open.length < questions.length) print(paint('quiet', texts.left(open.length, questions.length)))
  let right = 0
  let isPassedNow = false
  for (const question of asked) {
    print(questionText(context, study, lab, question))
    if (!study.workspace.rules.hidesVerdicts)
      print(paint('quiet', remarkOnPoints(question, isAnswered(study, lab, question), context.messages)))
    const verdict = await askUntilUnderstood(context, study, lab, question)
    if (verdict.right) right += 1
    isPassedNow ||= verdict.passesLab
    print(`${verdictText(context, study, verdict)}\n`)
  }
  if (study.workspace.rules.hidesVerdicts) return 0
  print(texts.sum(right, asked.length))
  if (right < asked.length) print(texts.onceMore)
  if (isPassedNow) print(passedText(context, lab))
  return right === asked.length ? 0 : 1
}

const askUntilUnderstood = async (
  context: CliContext,
  study: Study,
  lab: CourseLab,
  question: Question
): Promise<Given> => {
  const texts = context.messages.cli.quiz
  for (;;) {
    const typed = await askLine(context, question.kind === 'choice' ? texts.askLetter : texts.askNumber)
    if (readAnswer(question, typed) !== undefined) return give(context, study, lab, question, typed)
    context.print(question.kind === 'choice' ? texts.needsLetter : texts.needsNumber)
  }
}
