// A challenge is a lab without its lesson: the same checks, a sheet that says what has to be true, and no questions.

import { type Course, type CourseLab, isOfQuestions, writtenPointsOf } from '../course.ts'
import type { Challenge, ChallengeKind } from './kinds.ts'

/** The challenges that a lab offers. */
export const challengesOf = (lab: CourseLab): readonly Challenge[] => {
  if (!lab.hasSheet || isOfQuestions(lab)) return []
  const kinds: readonly ChallengeKind[] = lab.repairs?.length ? ['build', 'repair'] : ['build']
  return kinds.map((kind) => ({ lab: lab.id, kind }))
}

/** The checks of a demonstration judge what other tasks have built, so they stay, under the task before it. */
export const asChallenge = (lab: CourseLab, challenge: ChallengeKind): CourseLab => {
  const tasks = lab.tasks.filter(({ demonstration }, index) => !demonstration || index === 0)
  const placeOf = (id: string): number => lab.tasks.findIndex((task) => task.id === id)
  const taskFor = (id: string): string => tasks.findLast((task) => placeOf(task.id) <= placeOf(id))?.id ?? id
  return {
    ...lab,
    challenge,
    tasks,
    checks: lab.checks.map((check) => ({ ...check, task: taskFor(check.task) })),
    quiz: [],
    points: lab.checks.reduce((sum, { points }) => sum + points, 0),
    needsExperiments: true
  }
}

/** Outside an exam, a challenge is passed as a whole. Points would also tell how many checks of a repair fail. */
const withoutPoints = (lab: CourseLab): CourseLab => ({
  ...lab,
  points: 0,
  writtenPoints: writtenPointsOf(lab),
  checks: lab.checks.map((check) => ({ ...check, points: 0, writtenPoints: writtenPointsOf(check) }))
})

/** The course as a learner has it during a challenge. It keeps its exams, because one may open meanwhile. */
export const courseInChallenge = (course: Course, { lab, kind }: Challenge): Course => {
  const { timeZone, exams } = course.file.grading ?? {}
  return {
    ...course,
    file: { ...course.file, drills: [], ungraded: [], grading: { hintCost: 0, timeZone, exams } },
    labs: course.labs.flatMap((own) => (own.id === lab ? { ...withoutPoints(asChallenge(own, kind)), needs: [] } : []))
  }
}
