import { callError } from '../../base/errors.ts'
import { type CourseLab, isOfQuestions } from '../../course/course.ts'
import { type Answer, getChoiceLetter, judgeAnswer, readAnswer, type Verdict } from '../../course/quiz.ts'
import type { Question } from '../../course/schema/question.ts'
import type { Messages } from '../../i18n/messages.ts'
import { appendJournal, readJournal } from '../../progress/journal/journal.ts'
import { computeProgress } from '../../progress/score/progress.ts'
import { describeAsked, type RecordedAnswer } from '../../progress/score/recorded-answer.ts'
import { readBriefing } from '../../progress/store/classroom.ts'
import type { Home } from '../../progress/store/home.ts'
import { findExamState } from '../../progress/study/schedule.ts'
import type { Study } from '../../progress/study/study.ts'

export interface GivenAnswer extends RecordedAnswer {
  readonly question: string
  readonly right: boolean
  /** The controllers may hold another workspace than the learner is in: during a hand-in, or if they were lost. */
  readonly workspace?: string
}

/** Records an answer. @returns whether it passed a lab of questions, which needs right answers to all of them */
export const noteAnswer = async (home: Home, lab: CourseLab, given: GivenAnswer): Promise<boolean> => {
  const isPassed = async (): Promise<boolean> =>
    isOfQuestions(lab) && computeProgress([lab], await readJournal(home)).get(lab.id)?.state === 'passed'
  const wasPassed = await isPassed()
  await appendJournal(home, { event: 'answered', lab: lab.id, ...given })
  if (wasPassed || !(await isPassed())) return false
  // The pass is recorded, so that the lab stays passed if the course gets more questions later.
  await appendJournal(home, { event: 'passed', lab: lab.id, workspace: given.workspace })
  return true
}

/** This is the verdict on a recorded answer. An exam gives no verdict, so `right` is false there. */
export interface Given extends Verdict {
  /** Only the first answer counts, because the explanation after it reveals the right answer. */
  readonly counts: boolean
  readonly passesLab: boolean
}

/** Tells whether a question has any answer, right or wrong. */
export const isAnswered = ({ progress }: Study, lab: CourseLab, { id }: Question): boolean =>
  progress.get(lab.id)?.answers[id] !== undefined

/** @throws call error `exam-over` */
const requireTimeLeft = async (home: Home, study: Study): Promise<void> => {
  if (study.exam === undefined) return
  const briefing = study.briefing && (await readBriefing(home))
  if (findExamState({ ...study, briefing }, study.exam, Date.now()).kind !== 'running') throw callError('exam-over', {})
}

/** Records a skip as an empty, wrong answer. So no later answer earns points after the outcome shows. */
export const skipQuestion = async (home: Home, study: Study, lab: CourseLab, question: Question): Promise<void> => {
  if (isAnswered(study, lab, question)) return
  await requireTimeLeft(home, study)
  const asked = describeAsked(question, study.values)
  await noteAnswer(home, lab, { question: question.id, answer: '', right: false, asked, workspace: study.workspace.id })
}

/** Says whether an answer to a question counts for points. */
export const remarkOnPoints = ({ points }: Question, isRepeated: boolean, { cli: { quiz } }: Messages): string =>
  points === 0 ? quiz.noPoints : isRepeated ? quiz.again : quiz.first

/** Rewrites an answer with the course's letters for the choices, whatever their order on the screen was. */
const asInCourse = (original: Question, question: Question, answer: Answer, typed: string): string => {
  if (answer.kind !== 'choice' || question.kind !== 'choice' || original.kind !== 'choice') return typed.slice(0, 80)
  const places = answer.chosen
    .flatMap((index) => question.choices[index] ?? [])
    .map((choice) => original.choices.indexOf(choice))
  return question.choices.every((choice, index) => original.choices[index] === choice)
    ? typed.slice(0, 80)
    : places
        .sort((a, b) => a - b)
        .map(getChoiceLetter)
        .join()
}

/**
 * Judges and records a typed answer. The choices of `question` may be in another order than in the course.
 * @returns undefined if the text is no possible answer, which is not recorded
 */
export const giveAnswer = async (
  home: Home,
  study: Study,
  lab: CourseLab,
  question: Question,
  typed: string
): Promise<Given | undefined> => {
  const answer = readAnswer(question, typed)
  if (answer === undefined) return undefined
  const { hidesVerdicts } = study.workspace.rules
  await requireTimeLeft(home, study)
  const verdict: Verdict = hidesVerdicts
    ? { right: false, points: 0, explanations: [] }
    : judgeAnswer(question, answer, study.values)
  const counts = hidesVerdicts || !isAnswered(study, lab, question)
  const original = lab.quiz.find(({ id }) => id === question.id) ?? question
  const given = {
    question: question.id,
    answer: asInCourse(original, question, answer, typed),
    right: verdict.right,
    asked: describeAsked(original, study.values),
    workspace: study.workspace.id
  }
  return { ...verdict, counts, passesLab: await noteAnswer(home, lab, given) }
}
