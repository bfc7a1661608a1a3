// This module computes the total that the UI, the room, a hand-in, `class grade`, the gradebook and the feedback show.

import type { Course } from '../course/course.ts'
import { findExam, getDrillPoints, listGradedDrills } from '../course/grading/exam.ts'
import type { ScheduledExam } from '../course/schema/course.ts'
import { findCountedRun, listRuns } from '../drill/judge/runs.ts'
import type { Briefing } from '../lab/store/classroom.ts'
import type { JournalLine } from '../lab/store/journal-line.ts'
import { gradeChallenges } from './challenges.ts'
import { drillsPart, narrowDrillsToExam } from './drills.ts'
import { addSums, challengesPart, countDrill } from './grade.ts'
import { listParts } from './parts.ts'
import type { LabProgress } from './progress.ts'
import { extractAllowance, roundToHundredths } from './reductions.ts'

export interface Total {
  readonly credit: number
  readonly possible: number
}

/**
 * Adds up the parts of a course. A part without a result still counts for the maximum, and an excused part does not.
 * @param findCredit gets the id of a part
 */
export const sumTotal = (
  course: Course,
  findCredit: (part: string) => number | undefined,
  excused: readonly string[] = []
): Total => {
  const parts = [
    ...listParts(course),
    ...Object.entries(course.file.grading?.withheldPoints ?? {}).map(([id, points]) => ({ id, points }))
  ].filter(({ id }) => !excused.includes(id))
  return {
    credit: roundToHundredths(parts.reduce((sum, { id }) => sum + (findCredit(id) ?? 0), 0)),
    possible: roundToHundredths(parts.reduce((sum, { points }) => sum + points, 0))
  }
}

interface TotalInput {
  readonly course: Course
  readonly progress: ReadonlyMap<string, Pick<LabProgress, 'pointsNow'>>
  readonly journal: readonly JournalLine[]
  readonly briefing: Briefing | undefined
}

/** Computes the total that a hand-in would get now, according to the results in the journal. */
export const sumPresentTotal = ({ course, progress, journal, briefing }: TotalInput): Total => {
  const rules = { grading: course.file.grading, journal, allowance: extractAllowance(briefing) }
  const sumDrills = (part: string, exam?: ScheduledExam): number => {
    const work = narrowDrillsToExam({ course, journal, seed: '' }, exam)
    const runs = listRuns(work.journal)
    return listGradedDrills(work.course).reduce((sum, id) => {
      const ended = findCountedRun(work.course, runs, id)?.ended
      return sum + (ended ? countDrill(rules, part, getDrillPoints(course), ended).credit : 0)
    }, 0)
  }
  const findCredit = (part: string): number => {
    if (part === drillsPart) return sumDrills(part)
    if (part === challengesPart) return addSums(gradeChallenges(course, rules)).credit
    const exam = findExam(course, part)
    return (progress.get(part)?.pointsNow ?? 0) + (exam ? sumDrills(part, exam) : 0)
  }
  return sumTotal(course, findCredit, briefing?.excused)
}
