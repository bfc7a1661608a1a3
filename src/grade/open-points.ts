// What a learner should know before a hand-in.

import { type CourseLab, isBehaviour } from '../course/course.ts'
import { findExam } from '../course/exam.ts'
import type { Messages } from '../i18n/messages.ts'
import type { LabProgress } from '../lab/study/progress.ts'
import { hundredths } from '../lab/study/reductions.ts'
import type { Study } from '../lab/study/study.ts'

const openPointsOf = (
  lab: CourseLab,
  { passing, solved, answers }: LabProgress,
  { handIn }: Messages
): readonly string[] => {
  const checks = lab.checks.filter(({ id, task }) => !passing.includes(id) && !solved.includes(task))
  const open = {
    checks: checks.filter((check) => !isBehaviour(check)),
    experiments: checks.filter(isBehaviour),
    questions: lab.quiz.filter(({ id }) => answers[id] === undefined)
  }
  const parts = (['checks', 'experiments', 'questions'] as const).flatMap((kind) => {
    const points = open[kind].reduce((sum, item) => sum + item.points, 0)
    return points === 0 ? [] : handIn.parts[kind](points)
  })
  return parts.length === 0 ? [] : [`  ${handIn.openIn({ lab: lab.id, parts })}`]
}

/** The points so far, and those that the learner can still get. Nothing for an exam, which is over. */
export const describeOpenPoints = (study: Study, labs: readonly CourseLab[], messages: Messages): readonly string[] => {
  const words = messages.handIn
  const known = labs.flatMap((lab) => {
    const progress = study.progress.get(lab.id)
    return progress === undefined || findExam(study.course, lab.id) ? [] : { lab, progress }
  })
  if (known.length === 0) return []
  const points = hundredths(known.reduce((sum, { progress }) => sum + progress.pointsNow, 0))
  const open = known.flatMap(({ lab, progress }) => openPointsOf(lab, progress, messages))
  return [
    words.expected({ points, possible: known.reduce((sum, { lab }) => sum + lab.points, 0) }),
    ...(open.length > 0 ? [words.open, ...open] : []),
    ...(labs.some(({ checks }) => checks.some(isBehaviour)) ? [words.experiments] : [])
  ]
}

/** A warning for each lab that has more points in a snapshot. */
export const describeBetterStates = (
  { progress }: Study,
  labs: readonly CourseLab[],
  { handIn }: Messages
): readonly string[] =>
  labs.flatMap(({ id }) => {
    const { better, pointsNow = 0 } = progress.get(id) ?? {}
    return better === undefined ? [] : handIn.better({ lab: id, now: pointsNow, ...better })
  })
