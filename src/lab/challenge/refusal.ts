import { callError, type QuorateError } from '../../common/errors.ts'
import { challengesOf } from '../../course/challenge/challenge.ts'
import type { ChallengeKind } from '../../course/challenge/kinds.ts'
import { type CourseLab, neededFor } from '../../course/course.ts'
import { isInExam } from '../../course/grading/exam.ts'
import { closureError, examRunning, type Study } from '../study/study.ts'

/** Why a challenge cannot be begun now, if there is a reason. */
export const refuseChallenge = (study: Study, lab: CourseLab, kind: ChallengeKind): QuorateError | undefined => {
  const { course, exam } = study
  if (exam !== undefined) return examRunning(exam)
  const offers = (other: CourseLab): boolean => challengesOf(other).some((challenge) => challenge.kind === kind)
  if (!offers(lab)) {
    const others = course.labs.filter(offers).map(({ id }) => id)
    return callError('no-challenge', { lab: lab.id, isRepair: kind === 'repair', others })
  }
  // The controllers would show the solutions of these labs.
  return [lab, ...neededFor(course, lab)]
    .map(({ id }) => (isInExam(course, id) ? callError('exam-no-help', { lab: id }) : closureError(study, id)))
    .find((error) => error !== undefined)
}
