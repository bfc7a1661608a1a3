import type { Course } from '../course/course.ts'
import type { Drill } from '../course/drills/drills.ts'
import {
  deriveDrillSeed,
  getDrillPoints,
  isExamDrill,
  listGradedDrills,
  narrowCourseToExam
} from '../course/grading/exam.ts'
import type { ScheduledExam } from '../course/schema/course.ts'
import { listEditionCauses } from '../drill/judge/draw.ts'
import { type DrillRecording, hashRecording } from '../drill/judge/recording.ts'
import { findCountedRun, listBrokenOff, listRuns } from '../drill/judge/runs.ts'
import { type Score, scoreRun } from '../drill/judge/score.ts'
import { nameExamDrill } from '../lab/store/attempts.ts'
import type { JournalLine } from '../lab/store/journal-line.ts'

/** In a grade, all drills together count like one more lab, which has this id. */
export const drillsPart = 'drills'

/** This result belongs to the run of a drill that counts for the grade. */
export interface DrillResult extends Pick<Score, 'verdict' | 'outageMs'> {
  /** The score is between 0 and 100. */
  readonly score: number
  readonly lostWrites: number
  readonly notes?: string
}

export interface GradedDrill {
  readonly id: string
  readonly possible: number
  /** The run is undefined while no run counts. */
  readonly run?: { readonly at: string; readonly isAccepted: boolean; readonly result: DrillResult }
}

type DrillFinding =
  /** The run that counts has no recording, or a recording that was changed. */
  | { readonly code: 'drill'; readonly drill: string }
  /** This number of runs would have counted, but the runs were broken off. */
  | { readonly code: 'drill-broken-off'; readonly drill: string; readonly runs: number }

export interface DrillWork {
  readonly course: Course
  readonly drills: readonly Drill[]
  readonly seed: string
  readonly journal: readonly JournalLine[]
  readonly recordings: readonly DrillRecording[]
  /** Finds the id under which the learner ran a drill. That id draws the cause, even after a rename. */
  readonly findFormerId?: (drill: string) => string
}

/** Narrows the work to the drills of an exam, as if the course had no others. Without an exam, nothing changes. */
export const narrowDrillsToExam = <Work extends Pick<DrillWork, 'course' | 'seed' | 'journal'>>(
  work: Work,
  exam: ScheduledExam | undefined
): Work => {
  if (exam === undefined) return work
  const prefix = nameExamDrill(exam.id, '')
  const journal = work.journal.flatMap((line) =>
    'drill' in line && line.drill.startsWith(prefix) ? [{ ...line, drill: line.drill.slice(prefix.length) }] : []
  )
  return { ...work, course: narrowCourseToExam(work.course, exam), seed: deriveDrillSeed(work.seed, exam), journal }
}

/** Lists the recordings that a submission needs. Unknown drills are included, because they may only be renamed. */
export const listCountedRecordings = ({
  course,
  journal,
  recordings
}: Omit<DrillWork, 'drills' | 'seed'>): DrillRecording[] => {
  const runs = listRuns(journal)
  const isGone = (id: string): boolean => !course.file.drills?.includes(id)
  return recordings.filter(
    ({ run, drill }) =>
      (listGradedDrills(course).includes(drill) || isGone(drill)) && run === findCountedRun(course, runs, drill)?.run
  )
}

/**
 * Scores the runs that count, from their recordings. The score in the journal is not used. A recording that is missing,
 * was changed, or has another cause than the seed draws earns nothing.
 */
export const gradeDrills = (
  work: DrillWork
): { readonly graded: readonly GradedDrill[]; readonly findings: readonly DrillFinding[] } => {
  const { course, drills, seed, journal, recordings, findFormerId } = work
  const runs = listRuns(journal)
  const findings: DrillFinding[] = []
  const graded = listGradedDrills(course).map((id): GradedDrill => {
    const open = { id, possible: getDrillPoints(course) }
    const drill = drills.find((one) => one.id === id)
    const { run, attempt = 0, ended } = findCountedRun(course, runs, id) ?? {}
    const brokenOff = listBrokenOff(course, runs, id).length
    if (brokenOff > 0) findings.push({ code: 'drill-broken-off', drill: id, runs: brokenOff })
    if (drill === undefined || ended === undefined) return open
    const formerId = findFormerId?.(id) ?? id
    const recording = recordings.find((one) => one.run === run)
    // Up to version 0.8.0, an exam drew its causes as homework does.
    const cause = [false, isExamDrill(course, id)]
      .flatMap((isOfExam) => listEditionCauses({ ...drill, id: formerId }, { seed, attempt, isOfExam }))
      .find((one) => one.id === recording?.cause)
    if (
      recording === undefined ||
      hashRecording(recording) !== ended.digest ||
      recording.drill !== formerId ||
      cause === undefined
    ) {
      findings.push({ code: 'drill', drill: id })
      return open
    }
    const { total: score, verdict, outageMs, isAccepted } = scoreRun(recording, drill, cause)
    const { rows, messages, notes } = recording
    const result = {
      score,
      verdict,
      outageMs,
      lostWrites: (rows.lost ?? 0) + (messages.lost ?? 0),
      ...(notes === undefined ? {} : { notes })
    }
    return { ...open, run: { at: ended.at, isAccepted, result } }
  })
  return { graded, findings }
}
