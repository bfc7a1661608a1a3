// This module tells which challenges a learner can open. The terminal UI asks before it has loaded the code for
// engines.

import { callError, type QuorateError } from '../../base/errors.ts'
import { findBuiltTask, listLabChallenges } from '../../course/challenge/challenge.ts'
import { type Challenge, getChallengeName } from '../../course/challenge/kinds.ts'
import { type CourseLab, listNeededLabs } from '../../course/course.ts'
import type { Study } from '../../progress/study/build-study.ts'
import {
  findClosureError,
  findRefusalToLeave,
  findRefusalToSolve,
  requireCourseLab,
  requireTask
} from '../../progress/study/study.ts'
import type { Workspace } from '../../progress/study/workspace.ts'

/** Finds the reason, if any, why a challenge cannot be opened now. @throws call error `lab-unknown` */
export const findChallengeRefusal = (study: Study, { lab: id, kind }: Challenge): QuorateError | undefined => {
  const { course } = study.whole
  const lab = requireCourseLab(course, id, ['end'])
  const offers = (other: CourseLab): boolean => listLabChallenges(other).some((challenge) => challenge.kind === kind)
  const others = course.labs.filter(offers).map((other) => other.id)
  return (
    findRefusalToLeave(study) ??
    (offers(lab) ? undefined : callError('no-challenge', { lab: id, isRepair: kind === 'repair', others })) ??
    findClosureError(study, getChallengeName({ lab: id, kind })) ??
    // The controllers would show the solutions of these labs.
    findRefusalToSolve(study, [lab, ...listNeededLabs(course, lab)])
  )
}

/** @throws call errors with the reason against the challenge */
export const requireChallengeLab = (study: Study, challenge: Challenge): CourseLab => {
  const refusal = findChallengeRefusal(study, challenge)
  if (refusal !== undefined) throw refusal
  return requireCourseLab(study.whole.course, challenge.lab)
}

/** Finds the build that has a task. @throws call errors `lab-unknown`, `task-unknown` and `no-task-build` */
export const requireTaskBuild = (study: Study, labId: string, taskId: string): Challenge => {
  const lab = requireChallengeLab(study, { lab: labId, kind: 'build' })
  const task = findBuiltTask(lab, requireTask(lab, taskId).id)
  if (task === undefined) throw callError('no-task-build', { lab: labId, task: taskId })
  return { lab: labId, kind: 'build', task }
}

/** Finds the open or paused workspace of a challenge. Each challenge has at most one workspace. */
export const findChallengeWorkspace = ({ workspaces }: Study, challenge: Challenge): Workspace | undefined =>
  workspaces.find((workspace) => workspace.challenge && workspace.name === getChallengeName(challenge))
