// This module computes the total that the UI, the room, a hand-in, `class grade`, the gradebook and the feedback show.

import type { Course } from '../../course/course.ts'
import { listGradedParts, type Part } from '../../course/grading/parts.ts'
import { roundToHundredths } from '../../course/grading/weights.ts'
import { findCountedRun, listRuns } from '../drills/runs.ts'
import type { JournalLine } from '../journal/journal-line.ts'
import type { Briefing } from '../store/classroom.ts'
import { gradeChallenges } from './challenges.ts'
import { countDrill } from './count-drill.ts'
import type { LabProgress } from './progress.ts'
import { extractScreenRules } from './reductions.ts'

export interface Total {
  readonly credit: number
  readonly possible: number
}

/**
 * Adds up the parts of a course. A part without a result still counts for the maximum, and an excused part does not.
 */
export const sumTotal = (
  course: Pick<Course, 'parts'>,
  findCredit: (part: Part) => number | undefined,
  excused: readonly string[] = []
): Total => {
  const parts = listGradedParts(course).filter(({ id }) => !excused.includes(id))
  return {
    credit: roundToHundredths(parts.reduce((sum, part) => sum + (findCredit(part) ?? 0), 0)),
    possible: roundToHundredths(parts.reduce((sum, { points }) => sum + points, 0))
  }
}

interface PresentWork {
  readonly course: Course
  readonly progress: ReadonlyMap<string, Pick<LabProgress, 'pointsNow'>>
  readonly journal: readonly JournalLine[]
  readonly briefing: Briefing | undefined
  readonly exams?: ReadonlyMap<string, PresentWork>
}

/** @returns a function that gives the credit which a hand-in would get now, according to the results in the journal */
export const createPresentCredits = (work: PresentWork): ((part: Part) => number) => {
  const { course, progress, journal, exams } = work
  const [rules, runs] = [extractScreenRules(work), listRuns(journal)]
  const challenges = gradeChallenges(rules, listGradedParts(course))
  return (part) => {
    if (part.kind === 'lab') return progress.get(part.id)?.pointsNow ?? 0
    if (part.kind === 'exam') {
      const exam = exams?.get(part.id)
      return exam ? sumTotal(exam.course, createPresentCredits(exam)).credit : 0
    }
    if (part.kind !== 'drill') return challenges.find(({ id }) => id === `challenges.${part.id}`)?.credit ?? 0
    const ended = findCountedRun(course, runs, part.source)?.ended
    return ended ? countDrill(rules, part, ended).credit : 0
  }
}

export const sumPresentTotal = (work: PresentWork): Total =>
  sumTotal(work.course, createPresentCredits(work), work.briefing?.excused)
