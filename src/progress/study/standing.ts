import type { LabResult } from '../../checks/judge/outcome.ts'
import { type CourseLab, isExperiment } from '../../course/course.ts'
import { roundToHundredths } from '../../course/grading/weights.ts'
import { findPresentProgress } from '../score/credit.ts'
import type { BetterState } from '../score/progress.ts'
import { noWork } from '../store/contents.ts'
import type { Study } from './study.ts'

/** A standing has the points of a whole lab after a run of its checks. */
export interface Standing {
  readonly points: number
  readonly possible: number
  readonly better: BetterState | undefined
  /** These points of passed checks are deducted for the reference solution, for hints or for lateness. */
  readonly reduced: number
  /** Experiments and questions can still give these points. */
  readonly left: { readonly experiments: number; readonly questions: number }
}

const sumOf = (all: readonly { readonly points: number }[]): number => all.reduce((sum, { points }) => sum + points, 0)

/** Adds up the result of the checks, the experiments that have passed in the present state, and the questions. */
export const findStanding = (
  study: Pick<Study, 'course' | 'progress' | 'journal' | 'briefing' | 'timeline'>,
  lab: CourseLab,
  { checks }: LabResult
): Standing => {
  const { solved = [], answers = {} } = study.progress.get(lab.id) ?? {}
  const outcomeOf = (id: string) => checks.find((check) => check.id === `${lab.id}.${id}`)?.outcome
  const work = study.timeline.present.labs[lab.id] ?? noWork
  const passing = lab.checks.flatMap(({ id }) =>
    outcomeOf(id) === 'pass' || (!outcomeOf(id) && work.passing.includes(id)) ? id : []
  )
  // The points would tell which answers of an exam are right.
  const shown = { answers: study.course.exam ? {} : answers }
  const present = { labs: { [lab.id]: { ...work, passing } } }
  const now = findPresentProgress({ ...study, timeline: { ...study.timeline, present } }, lab, shown)
  const reached = [
    ...lab.checks.filter(({ id }) => now.passing.includes(id)),
    ...lab.quiz.filter(({ id }) => shown.answers[id])
  ]
  const notRun = lab.checks.filter(isExperiment).filter(({ id }) => !outcomeOf(id) && !now.passing.includes(id))
  return {
    points: now.pointsNow,
    possible: lab.points,
    better: now.better,
    reduced: roundToHundredths(sumOf(reached) - now.pointsNow),
    left: {
      experiments: sumOf(notRun.filter(({ task }) => !solved.includes(task))),
      questions: sumOf(lab.quiz.filter(({ id }) => answers[id] === undefined))
    }
  }
}
