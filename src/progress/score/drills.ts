import { listEditionCauses } from '../../checks/drills/draw.ts'
import { type DrillRecording, hashRecording } from '../../checks/drills/recording.ts'
import { scoreRun } from '../../checks/drills/score.ts'
import type { Course } from '../../course/course.ts'
import type { Drill } from '../../course/drills/drills.ts'
import { getOnlyItemId, listGradedDrills, type Part } from '../../course/grading/parts.ts'
import { findCountedRun, listBrokenOff, listRuns } from '../drills/runs.ts'
import type { JournalLine } from '../journal/journal-line.ts'
import { countDrill } from './count-drill.ts'
import type { Credit } from './grade.ts'
import type { CreditRules } from './reductions.ts'

type DrillFinding =
  /** The run that counts has no recording, or a recording that was changed. */
  | { readonly code: 'drill'; readonly drill: string }
  /** This number of runs would have counted, but the runs were broken off. */
  | { readonly code: 'drill-broken-off'; readonly drill: string; readonly runs: number }

export interface DrillEvidence {
  readonly drills: readonly Drill[]
  readonly seed: string
  readonly recordings: readonly DrillRecording[]
  /** Finds the id under which the learner ran a drill. That id draws the cause, even after a rename. */
  readonly findFormerId?: (drill: string) => string
}

/** Lists the recordings that a submission needs. Unknown drills are included, because they may only be renamed. */
export const listCountedRecordings = (
  { course, journal }: { readonly course: Course; readonly journal: readonly JournalLine[] },
  recordings: readonly DrillRecording[]
): DrillRecording[] => {
  const runs = listRuns(journal)
  const isGone = (id: string): boolean => !course.file.drills?.includes(id)
  return recordings.filter(
    ({ run, drill }) =>
      (listGradedDrills(course).includes(drill) || isGone(drill)) && run === findCountedRun(course, runs, drill)?.run
  )
}

/**
 * Grades the drills among `parts`, from the recordings of the runs that count. The score in the journal is not used. A
 * recording that is missing, was changed, or has another cause than the seed draws earns nothing.
 */
export const gradeDrills = (
  rules: CreditRules,
  parts: readonly Part[],
  { drills, seed, recordings, findFormerId }: DrillEvidence
): { readonly credits: readonly Credit[]; readonly findings: readonly DrillFinding[] } => {
  const { course, journal } = rules
  const runs = listRuns(journal)
  const findings: DrillFinding[] = []
  const gradeDrill = (part: Part): Credit | [] => {
    const { source: id } = part
    const drill = drills.find((one) => one.id === id)
    const { run, attempt = 0, ended } = findCountedRun(course, runs, id) ?? {}
    const brokenOff = listBrokenOff(course, runs, id).length
    if (brokenOff > 0) findings.push({ code: 'drill-broken-off', drill: id, runs: brokenOff })
    if (drill === undefined || ended === undefined) return []
    const formerId = findFormerId?.(id) ?? id
    const recording = recordings.find((one) => one.run === run)
    // Up to version 0.8.0, an exam drew its causes as homework does.
    const cause = [false, course.exam !== undefined]
      .flatMap((isOfExam) => listEditionCauses({ ...drill, id: formerId }, { seed, attempt, isOfExam }))
      .find((one) => one.id === recording?.cause)
    if (
      recording === undefined ||
      hashRecording(recording) !== ended.digest ||
      recording.drill !== formerId ||
      cause === undefined
    ) {
      findings.push({ code: 'drill', drill: id })
      return []
    }
    const { total: score, verdict, outageMs, isAccepted } = scoreRun(recording, drill, cause)
    const { rows, messages, notes } = recording
    const lostWrites = (rows.lost ?? 0) + (messages.lost ?? 0)
    return {
      id: getOnlyItemId(part),
      kind: 'drill',
      possible: part.points,
      outcome: isAccepted ? 'pass' : 'fail',
      ...countDrill(rules, part, { at: ended.at, score }),
      drill: { score, verdict, outageMs, lostWrites, ...(notes === undefined ? {} : { notes }) }
    }
  }
  return { credits: parts.filter(({ kind }) => kind === 'drill').flatMap(gradeDrill), findings }
}
