import type { Course, CourseLab } from '../../../course/course.ts'
import { listDrillLabs } from '../../../course/drills/drills.ts'
import { getDrillRecordingsFolder, listRecordingNames, readRecording } from '../../../course/recordings.ts'
import type { RecordingFault } from '../../../i18n/subjects/proofs.ts'
import { summarizeEndChecks } from '../../../testbed/drills/health.ts'
import { runProbes } from '../../../testbed/inspect/facts-reader.ts'
import { checkLabs } from '../check-state.ts'
import { type DrillProof, judgeRehearsal, nameRehearsal, type Rehearsal } from '../prove-drills.ts'
import { getMainRelease } from '../states.ts'
import { type RecordingTimes, type RehearsalRecording, rehearsalRecordingSchema } from './format.ts'
import { listRehearsalInputs } from './inputs.ts'
import { answerFromRecording, restoreRecordedChecks } from './outputs.ts'
import { hasSolvedPassed, restoreSetting } from './replay-lab.ts'
import { findChanges } from './stamps.ts'
import { isReplayed, makeStaleFault, type RecordingStatus, rateRecording } from './status.ts'

export type DrillReplay = DrillProof & {
  readonly unrecorded?: RecordingFault
  readonly recorded?: { readonly status: RecordingStatus; readonly holds: boolean; readonly times: RecordingTimes }
}

export const nameRehearsalFile = ({ cause, repair }: Rehearsal): string => `${cause.id}.${repair.name}`

const unrecorded = (rehearsal: Rehearsal, fault: RecordingFault): DrillReplay => ({
  rehearsal,
  ok: false,
  unhealthy: [],
  unrecorded: fault
})

/** All runs of all drills ask for the same few labs. */
const passedLabs = new WeakMap<Course, Map<CourseLab, Promise<boolean>>>()

const haveLabsPassed = async (course: Course, { drill }: Rehearsal): Promise<boolean> => {
  const known = passedLabs.getOrInsertComputed(course, () => new Map<CourseLab, Promise<boolean>>())
  for (const lab of listDrillLabs(course, drill)) {
    if (!(await known.getOrInsertComputed(lab, () => hasSolvedPassed(course, lab, getMainRelease(course)))))
      return false
  }
  return true
}

/** Judges a recorded run with today's checks and today's scoring. */
export const replayRun = async (
  course: Course,
  rehearsal: Rehearsal,
  recording: RehearsalRecording
): Promise<DrillReplay> => {
  const setting = restoreSetting(course, recording, 'en')
  const today = await listRehearsalInputs(setting, getMainRelease(course), rehearsal)
  const changes = findChanges(today, setting.values, recording.madeBy)
  // A wrong repair is expected to leave checks that do not pass, so a missing section could look like the right result.
  const ask = answerFromRecording(recording.sections, setting.topology, (part) => changes.set(part, 'own'))
  const judged = listDrillLabs(course, rehearsal.drill).map((lab) =>
    restoreRecordedChecks(lab, recording.sections, (part) => changes.set(part, 'evidence'))
  )
  const labs = await checkLabs(setting, judged, {
    // Only the outcomes of the checks count in a drill.
    collect: async (wanted) => {
      const { facts } = await runProbes(ask, setting.topology, wanted)
      return { facts, explained: async () => facts }
    },
    signal: new AbortController().signal
  })
  const run = { ...recording.run, ...summarizeEndChecks(labs.flatMap(({ checks }) => checks)) }
  const proof = judgeRehearsal({ ...rehearsal, draw: recording.draw }, run, recording.unhealthy)
  const status = rateRecording(changes, proof.ok, changes.size === 0 || (await haveLabsPassed(course, rehearsal)))
  const { at, seed, tookMs } = recording
  const recorded = { status, holds: proof.ok, times: { at, seed, tookMs } }
  if (isReplayed(status)) return { ...proof, recorded }
  return { ...unrecorded(rehearsal, makeStaleFault(status, changes)), recorded }
}

/** Proves a repair of a drill by its recording. It needs no controllers. */
export const replayRehearsal = async (course: Course, rehearsal: Rehearsal): Promise<DrillReplay> => {
  const [folder, name] = [getDrillRecordingsFolder(course, rehearsal.drill.id), nameRehearsalFile(rehearsal)]
  if (!(await listRecordingNames(folder)).includes(name)) return unrecorded(rehearsal, { kind: 'missing' })
  const recording = await readRecording(folder, name, rehearsalRecordingSchema)
  if (recording?.rehearsal !== nameRehearsal(rehearsal)) return unrecorded(rehearsal, { kind: 'edited' })
  return replayRun(course, rehearsal, recording)
}
