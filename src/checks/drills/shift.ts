// A shift on call is a series of incidents from several drills. The recordings of the incidents are its whole state.

import { shuffleItems } from '../../base/draw.ts'
import type { Drill } from '../../course/drills/drills.ts'
import type { DrillCause } from '../../course/drills/schema.ts'
import { type DrillDraw, findDrawOfCause } from './draw.ts'
import type { DrillRecording } from './recording.ts'
import { type Score, scoreRun } from './score.ts'

export const shiftLength = 3

/** One in this many incidents is a false alarm, until the shift has had a false alarm. */
const falseAlarmOdds = 4

type FinishedIncident = Pick<DrillRecording, 'drill' | 'cause' | 'incident'>

export interface Incident {
  /** Incidents are numbered from 1. */
  readonly number: number
  readonly drill: Drill
  readonly draw: DrillDraw
  /** The incident was drawn from `all` faults, of which the learner has not met `unmet`. */
  readonly faults: { readonly all: number; readonly unmet: number }
}

/** Finds the incidents of the latest shift, in runs that are sorted by time. */
export const findLatestShift = <Run extends FinishedIncident>(runs: readonly Run[]): readonly Run[] => {
  const incidents = runs.filter(({ incident }) => incident !== undefined)
  const first = incidents.findLastIndex(({ incident }) => incident?.number === 1)
  return incidents.slice(Math.max(0, first))
}

interface Choice {
  readonly drill: Drill
  readonly cause: DrillCause
}

const choicesOf = (drills: readonly Drill[], kind: DrillCause['kind']): readonly Choice[] =>
  drills.flatMap((drill) => drill.causes.filter((cause) => cause.kind === kind).map((cause) => ({ drill, cause })))

const timesMet = (runs: readonly FinishedIncident[], { drill, cause }: Choice): number =>
  runs.filter((run) => run.drill === drill.id && run.cause === cause.id).length

/**
 * Draws a fault that is new in this shift and that the learner has met least often, or a false alarm.
 * @returns undefined if the drills have no fault
 */
export const drawIncident = (
  drills: readonly Drill[],
  runs: readonly FinishedIncident[],
  seed: string
): Incident | undefined => {
  const latest = findLatestShift(runs)
  const number = ((latest.at(-1)?.incident?.number ?? 0) % shiftLength) + 1
  const shift = number === 1 ? [] : latest
  const drawn = (kind: DrillCause['kind']): readonly Choice[] =>
    shuffleItems(choicesOf(drills, kind), seed, ({ drill, cause }) => `${drill.id} ${cause.id}`)
  const faults = drawn('fault')
  const [fault] = faults.toSorted(
    (one, other) => timesMet(shift, one) - timesMet(shift, other) || timesMet(runs, one) - timesMet(runs, other)
  )
  if (fault === undefined) return undefined
  const falseAlarms = drawn('none')
  const [lot] = shuffleItems([...Array(falseAlarmOdds).keys()], seed, String)
  const isFalseAlarm = lot === 0 && falseAlarms.every((one) => timesMet(shift, one) === 0)
  const { drill, cause } = (isFalseAlarm && falseAlarms[0]) || fault
  const unmet = faults.filter((one) => timesMet(runs, one) === 0).length
  return { number, drill, draw: findDrawOfCause(drill, cause, seed), faults: { all: faults.length, unmet } }
}

/** Returns the ms from the users' report until the learner's last answer, or undefined if that answer is wrong. */
const timeToDiagnosis = (
  { incident, answer }: DrillRecording,
  cause: DrillCause,
  { parts }: Score
): number | undefined => {
  const isRight =
    cause.kind === 'none'
      ? answer.isWrong === false
      : parts.every(({ name, points, possible }) => points === possible || (name !== 'where' && name !== 'why'))
  return isRight ? incident?.answeredAfter : undefined
}

/** `--json` prints this result of one incident of a shift. */
export interface IncidentResult {
  readonly number: number
  readonly drill: string
  readonly cause: string
  readonly isFalseAlarm: boolean
  /** The time is null if the diagnosis was not right. */
  readonly diagnosisMs: number | null
  readonly outageMs: number
  readonly score: number
}

/** Leaves out an incident whose cause the course no longer has. */
export const listShiftResults = (
  shift: readonly DrillRecording[],
  drills: readonly Drill[]
): readonly IncidentResult[] =>
  shift.flatMap((recording) => {
    const drill = drills.find(({ id }) => id === recording.drill)
    const cause = drill?.causes.find(({ id }) => id === recording.cause)
    if (drill === undefined || cause === undefined || recording.incident === undefined) return []
    const score = scoreRun(recording, drill, cause)
    return {
      number: recording.incident.number,
      drill: drill.id,
      cause: cause.id,
      isFalseAlarm: cause.kind === 'none',
      diagnosisMs: timeToDiagnosis(recording, cause, score) ?? null,
      outageMs: score.outageMs,
      score: score.total
    }
  })
