// This module judges the work on a lab in one state of the controllers.

import { type Course, type CourseLab, getWrittenPoints, isExperiment, listFactChecks } from '../../course/course.ts'
import { type Contents, type LabWork, noWork } from '../store/contents.ts'

/** Lists the checks that would pass. An experiment counts by its last run, while the checks that it needs pass. */
export const listCountedChecks = ({ checks }: CourseLab, passing: readonly string[] = []): readonly string[] => {
  const counted: string[] = []
  const passes = (id: string): boolean =>
    counted.includes(id) || (passing.includes(id) && checks.some((check) => check.id === id && !isExperiment(check)))
  // One loop is enough, because a lab lists an experiment after the experiments that it needs.
  for (const check of checks)
    if (passing.includes(check.id) && (!isExperiment(check) || check.needs.every(passes))) counted.push(check.id)
  return counted
}

/** Tells whether a lab is begun and all its checks pass. Experiments are ignored. */
export const isGreen = (lab: CourseLab, work: LabWork | undefined): boolean =>
  work !== undefined && listFactChecks(lab).every(({ id }) => work.passing.includes(id))

/** Counts the checks that have passed on the way to this state, and do not pass in this state. */
export const countBrokenChecks = (lab: CourseLab, { reached, passing }: LabWork = noWork): number =>
  listFactChecks(lab).filter(({ id }) => reached[id] !== undefined && !passing.includes(id)).length

/** Counts the checks and solved tasks of a lab that the state `from` has and the state `to` lacks. */
export const countLostWork = (lab: CourseLab, from: Contents, to: Contents): number => {
  const [now = noWork, then = noWork] = [from.labs[lab.id], to.labs[lab.id]]
  const isLost = ({ id }: { readonly id: string }): boolean =>
    (now.reached[id] !== undefined && now.reached[id] !== then.reached[id]) ||
    (now.passing.includes(id) && !then.passing.includes(id))
  // An experiment that passes later shows no new work, unless nothing else checks its task.
  const isOnlySign = ({ task }: { readonly task: string }): boolean =>
    !listFactChecks(lab).some((check) => check.task === task && getWrittenPoints(check) > 0)
  const checks = lab.checks.filter((check) => !isExperiment(check) || isOnlySign(check))
  return checks.filter(isLost).length + now.solved.filter((task) => !then.solved.includes(task)).length
}

export const holdsAllWorkOf = ({ labs }: Pick<Course, 'labs'>, whole: Contents, part: Contents): boolean =>
  labs.every((lab) => countLostWork(lab, part, whole) === 0)

export type WorkState = 'begun' | 'passed' | 'solved'

/** Lists the labs that a state holds, in the course's order. `solved` means that the solution did some task. */
export const listWork = (
  { labs }: Pick<Course, 'labs'>,
  contents: Contents
): readonly { readonly lab: string; readonly state: WorkState }[] =>
  labs.flatMap((lab) => {
    const work = contents.labs[lab.id]
    if (work === undefined) return []
    return { lab: lab.id, state: work.solved.length > 0 ? 'solved' : isGreen(lab, work) ? 'passed' : 'begun' }
  })
