// A challenge is a lab without its lesson: the same checks, a sheet that says what has to be true, and no questions.

import { type Course, type CourseLab, getWrittenPoints, isExperiment, isOfQuestions } from '../course.ts'
import type { CheckDefinition } from '../schema/check.ts'
import type { Challenge, ChallengeKind } from './kinds.ts'
import { listComplaints, listRepairs } from './repairs.ts'

/** Lists the challenges that cover a whole lab. Only these challenges can have points. */
export const listLabChallenges = (lab: CourseLab): readonly Challenge[] => {
  if (!lab.hasSheet || isOfQuestions(lab)) return []
  const kinds: readonly ChallengeKind[] = lab.repairs?.length ? ['build', 'repair'] : ['build']
  return kinds.map((kind) => ({ lab: lab.id, kind }))
}

/** Lists the builds of single tasks that a lab offers. */
export const listTaskBuilds = (lab: CourseLab): readonly Challenge[] =>
  lab.tasks.flatMap(({ id, buildMinutes }) =>
    buildMinutes && listLabChallenges(lab).length > 0 ? { lab: lab.id, kind: 'build', task: id } : []
  )

/** Finds the task whose build includes `task`. Some tasks can only be checked together with the next task. */
export const findBuiltTask = ({ tasks }: Pick<CourseLab, 'tasks'>, task: string): string | undefined =>
  tasks.slice(0, tasks.findIndex(({ id }) => id === task) + 1).findLast(({ buildMinutes }) => buildMinutes)?.id

/** Lists the tasks that the reference solution does before a build of one task. */
export const listTasksBefore = ({ tasks }: CourseLab, task: string): CourseLab['tasks'] =>
  tasks.slice(
    0,
    tasks.findIndex(({ id }) => id === task)
  )

/** Finds how long a build takes, if the lab states that. */
export const findBuildMinutes = ({ tasks }: CourseLab, task: string | undefined): number | undefined =>
  tasks.reduce((sum, { id, buildMinutes = 0 }) => sum + (id === (task ?? id) ? buildMinutes : 0), 0) || undefined

/**
 * Narrows a lab to the checks of one task, and the earlier checks that they need. The result lacks the checks that need
 * a later task, and the long experiments of demonstrations.
 */
const narrowToTask = (lab: CourseLab, builtTask: string): CourseLab => {
  const own = lab.tasks.filter(({ id }) => findBuiltTask(lab, id) === builtTask)
  const reached = [...listTasksBefore(lab, builtTask), ...own].map(({ id }) => id)
  const withNeeded = (check: CheckDefinition): readonly CheckDefinition[] => [
    check,
    ...lab.checks.filter(({ id }) => check.needs.includes(id)).flatMap(withNeeded)
  ]
  const wanted = lab.checks
    .filter((check) =>
      own.some(({ id, demonstration }) => id === check.task && !(demonstration && isExperiment(check)))
    )
    .map(withNeeded)
    .filter((checks) => checks.every(({ task }) => reached.includes(task)))
    .flat()
  const checks = lab.checks.filter((check) => wanted.includes(check))
  const tasks = lab.tasks.filter((task) => own.includes(task) || checks.some((check) => check.task === task.id))
  return { ...lab, builtTask, checks, tasks }
}

/** Turns a lab into a challenge. A demonstration's checks judge other tasks' work, so they move to the task before. */
export const turnIntoChallenge = (whole: CourseLab, challenge: ChallengeKind, builtTask?: string): CourseLab => {
  const lab = builtTask === undefined ? whole : narrowToTask(whole, builtTask)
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
  writtenPoints: getWrittenPoints(lab),
  checks: lab.checks.map((check) => ({ ...check, points: 0, writtenPoints: getWrittenPoints(check) }))
})

/** Narrows the course to a challenge. The course keeps its exams, because an exam may open meanwhile. */
export const narrowCourseToChallenge = (course: Course, { lab, kind, task }: Challenge): Course => {
  const { timeZone, exams } = course.file.grading ?? {}
  return {
    ...course,
    parts: [],
    file: { ...course.file, drills: [], ungraded: [], grading: { hintCost: 0, timeZone, exams } },
    labs: course.labs
      .filter((own) => own.id === lab && (task === undefined || findBuiltTask(own, task) === task))
      .map((own) => ({ ...withoutPoints(turnIntoChallenge(own, kind, task)), needs: [] }))
  }
}

/** Gives each lab of a narrowed course the complaints about the mistakes that it began with. */
export const addComplaints = (course: Course, isDrawn: (lab: string, mistake: string) => boolean): Course => ({
  ...course,
  labs: course.labs.map((lab) => ({
    ...lab,
    complaints: listComplaints(listRepairs(lab).filter(({ name }) => isDrawn(lab.id, name)))
  }))
})
