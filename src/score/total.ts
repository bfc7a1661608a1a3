import type { Course } from '../course/course.ts'
import { gradedDrills, gradedLabs, pointsOfDrill } from '../course/grading/exam.ts'
import { countedRun, listRuns } from '../drill/judge/runs.ts'
import type { JournalLine } from '../lab/store/journal-line.ts'
import { challengesPart, gradeChallenges } from './challenges.ts'
import type { LabProgress } from './progress.ts'

interface Total {
  readonly points: number
  readonly possible: number
}

/** The learner's points in the labs, drills and challenges that count for the grade. */
export const sumPoints = (
  course: Course,
  progress: ReadonlyMap<string, LabProgress>,
  journal: readonly JournalLine[],
  excused: readonly string[] = []
): Total => {
  const [runs, ofDrill] = [listRuns(journal), pointsOfDrill(course)]
  const all: readonly Total[] = [
    ...gradedLabs(course)
      .filter(({ id }) => !excused.includes(id))
      .map(({ id, points }) => ({ points: progress.get(id)?.pointsNow ?? 0, possible: points })),
    ...(excused.includes('drills') ? [] : gradedDrills(course)).map((id) => ({
      points: (ofDrill * (countedRun(course, runs, id)?.ended?.score ?? 0)) / 100,
      possible: ofDrill
    })),
    ...(excused.includes(challengesPart) ? [] : gradeChallenges({ grading: course.file.grading, journal })).map(
      ({ credit, possible }) => ({ points: credit, possible })
    )
  ]
  const sum = (key: keyof Total): number => Math.round(all.reduce((total, one) => total + one[key], 0) * 100) / 100
  return { points: sum('points'), possible: sum('possible') }
}
