import { randomUUID } from 'node:crypto'
import { callError } from '../../base/errors.ts'
import type { DrillRecording } from '../../checks/drills/recording.ts'
import { drawIncident, findLatestShift, type Incident } from '../../checks/drills/shift.ts'
import type { Home } from '../../progress/store/home.ts'
import { requireFreedomToLeave, type Study } from '../../progress/study/study.ts'
import type { DrillOverview } from './overview.ts'
import { isOfDrill, readRecordings } from './recordings.ts'

/**
 * Draws the next incident from the drills whose labs the learner has passed.
 * @throws call errors `exam-running` and `shift-locked`
 */
export const drawNextIncident = async (
  home: Home,
  study: Study,
  { drills, standings }: DrillOverview
): Promise<Incident> => {
  requireFreedomToLeave(study)
  const withFaults = drills.all
    .map((drill, index) => ({ drill, missing: standings[index]?.missingLabs ?? [] }))
    .filter(({ drill }) => drill.causes.some(({ kind }) => kind === 'fault'))
    .toSorted((one, other) => one.missing.length - other.missing.length)
  const open = withFaults.flatMap(({ drill, missing }) => (missing.length === 0 ? [drill] : []))
  const runs = (await readRecordings(home)).filter(isOfDrill)
  const incident = drawIncident(open, runs, randomUUID())
  if (incident === undefined) throw callError('shift-locked', { lab: withFaults[0]?.missing[0] })
  return incident
}

/** Reads the incidents of a recording's shift, up to that recording. A run outside a shift has no incidents. */
export const readShift = async (home: Home, recording: DrillRecording): Promise<readonly DrillRecording[]> => {
  if (recording.incident === undefined) return []
  const runs = (await readRecordings(home)).filter(isOfDrill)
  // A recording from another home has no earlier incidents here.
  const index = runs.findIndex(({ run }) => run === recording.run)
  return findLatestShift([...runs.slice(0, Math.max(0, index)), recording])
}
