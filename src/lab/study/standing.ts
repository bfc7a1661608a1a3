import type { LabResult } from '../../check/outcome.ts'
import { type CourseLab, isBehaviour } from '../../course/course.ts'
import { isInExam } from '../../course/exam.ts'
import type { Study } from './study.ts'

/** The points of a whole lab after a run of its checks. */
export interface Standing {
  readonly points: number
  readonly possible: number
  /** Points that experiments and questions can still give. */
  readonly left: { readonly experiments: number; readonly questions: number }
}

const sumOf = (all: readonly { readonly points: number }[]): number => all.reduce((sum, { points }) => sum + points, 0)

/** Adds to the result of checks the experiments that passed earlier, and the questions. */
export const findStanding = (
  { course, progress }: Pick<Study, 'course' | 'progress'>,
  lab: CourseLab,
  { points, checks }: LabResult
): Standing => {
  const { passedAt = {}, answers = {} } = progress.get(lab.id) ?? {}
  const notRun = lab.checks.filter(isBehaviour).filter(({ id }) => !checks.some((one) => one.id === `${lab.id}.${id}`))
  // The points would tell which answers of an exam are right.
  const right = isInExam(course, lab.id) ? [] : lab.quiz.filter(({ id }) => answers[id] === true)
  return {
    points: points + sumOf(notRun.filter(({ id }) => passedAt[id] !== undefined)) + sumOf(right),
    possible: lab.points,
    left: {
      experiments: sumOf(notRun.filter(({ id }) => passedAt[id] === undefined)),
      questions: sumOf(lab.quiz.filter(({ id }) => answers[id] === undefined))
    }
  }
}
