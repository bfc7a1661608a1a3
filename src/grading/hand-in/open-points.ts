// This module tells a learner before a hand-in which points are still open.

import { type Plan, planExperiments } from '../../checks/judge/plan/plan.ts'
import { maxDisturbances } from '../../checks/judge/plan/verdict.ts'
import { reportLabs } from '../../checks/judge/report.ts'
import { type CourseLab, isExperiment } from '../../course/course.ts'
import { partGroups, selectParts } from '../../course/grading/parts.ts'
import { roundToHundredths } from '../../course/grading/weights.ts'
import type { Messages } from '../../i18n/messages.ts'
import type { LabProgress } from '../../progress/score/progress.ts'
import { createPresentCredits, sumTotal } from '../../progress/score/total.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/study.ts'
import { estimateGrade, readDurations } from '../../testbed/experiment/durations.ts'
import type { GradingPlan, Stop } from './plan.ts'

const openPointsOf = (
  lab: CourseLab,
  { passing, solved, answers }: LabProgress,
  { handIn }: Messages
): readonly string[] => {
  const checks = lab.checks.filter(({ id, task }) => !passing.includes(id) && !solved.includes(task))
  const open = {
    checks: checks.filter((check) => !isExperiment(check)),
    experiments: checks.filter(isExperiment),
    questions: lab.quiz.filter(({ id }) => answers[id] === undefined)
  }
  const parts = (['checks', 'experiments', 'questions'] as const).flatMap((kind) => {
    const points = open[kind].reduce((sum, item) => sum + item.points, 0)
    return points === 0 ? [] : handIn.parts[kind](points)
  })
  return parts.length === 0 ? [] : [`  ${handIn.openIn({ lab: lab.id, parts })}`]
}

/** Words the points so far, and the open points. An exam is over, and has no open points. */
export const describeOpenPoints = (
  { study, parts, labs, isWhole }: Pick<GradingPlan, 'study' | 'parts' | 'labs' | 'isWhole'>,
  messages: Messages
): readonly string[] => {
  const words = messages.handIn
  const known = labs.flatMap((lab) => {
    const progress = study.progress.get(lab.id)
    return progress === undefined ? [] : { lab, progress }
  })
  if (known.length === 0) return []
  const findCredit = createPresentCredits(study.whole)
  const counted = isWhole ? study.course : { parts: parts.filter(({ kind }) => kind !== 'exam') }
  const total = sumTotal(counted, findCredit, isWhole ? study.briefing?.excused : [])
  const open = known.flatMap(({ lab, progress }) => openPointsOf(lab, progress, messages))
  const solved = known
    .flatMap(({ lab, progress }) => lab.checks.filter(({ task }) => progress.solved.includes(task)))
    .reduce((sum, check) => sum + check.points, 0)
  for (const group of partGroups) {
    const { credit, possible } = sumTotal({ parts: selectParts(parts, [group]) }, findCredit)
    const describe = group === 'challenges' ? messages.challenge.openPoints : words.parts.drills
    if (credit < possible)
      open.push(`  ${words.openIn({ lab: group, parts: [describe(roundToHundredths(possible - credit))] })}`)
  }
  return [
    words.expected({ points: total.credit, possible: total.possible }),
    ...(solved > 0 ? [words.solved(solved)] : []),
    ...(open.length > 0 ? [words.open, ...open] : []),
    ...(labs.some(({ checks }) => checks.some(isExperiment)) ? [words.experiments] : [])
  ]
}

/** Returns a warning for each lab that has more points in a snapshot. */
export const describeBetterStates = (
  { progress }: Study,
  labs: readonly CourseLab[],
  { handIn }: Messages
): readonly string[] =>
  labs.flatMap(({ id, checks }) => {
    const { better, pointsNow = 0, passing = [], solved = [], checks: outcomes = {} } = progress.get(id) ?? {}
    // The hand-in runs the experiments anyway, so an experiment that has not run yet is no reason to go back.
    const isOnTrack = checks.every(
      (check) =>
        !solved.includes(check.task) &&
        (passing.includes(check.id) || (isExperiment(check) && outcomes[check.id] !== 'fail'))
    )
    return better === undefined || isOnTrack ? [] : handIn.better({ lab: id, now: pointsNow, ...better })
  })

/** Plans the experiments that can run, going by the last checks. Nothing is known of the end of an exam. */
const planRunnable = ({ study: { course, progress, exam }, labs }: Stop): Plan => {
  const canPass = (lab: CourseLab, name: string): boolean => {
    const experiment = lab.checks.filter(isExperiment).find(({ id }) => id === name)
    return (
      experiment?.needs.every((need) => canPass(lab, need)) ?? progress.get(lab.id)?.passing.includes(name) ?? false
    )
  }
  return planExperiments({ course, labs, report: reportLabs([], 0) }).filter(
    ({ lab, check }) => exam || canPass(lab, check.id)
  )
}

/** Says how long the experiments of all workspaces take. */
export const describeDuration = async (
  open: Testbed,
  stops: readonly Stop[],
  { handIn }: Messages,
  isBusy: boolean
): Promise<string> => {
  const [plans, durations] = [stops.map(planRunnable), await readDurations(open.home)]
  const plan = plans.flat()
  const minutes = Math.ceil(
    plans.reduce((sum, own) => sum + estimateGrade(own, durations, getSlowness(open)), 0) / 60_000
  )
  if (plan.length === 0) return handIn.withoutExperiments
  const estimate = { experiments: plan.length, minutes }
  // On a busy machine, a right setup misses time limits, too, and each step may need all its tries.
  return isBusy ? handIn.durationIfBusy({ ...estimate, most: minutes * maxDisturbances }) : handIn.duration(estimate)
}
