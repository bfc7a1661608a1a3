import type { Release } from '../../../base/release.ts'
import type { LabResult } from '../../../checks/judge/outcome.ts'
import { type Course, type CourseLab, listFactChecks } from '../../../course/course.ts'
import { getLabRecordingsFolder, removeRecording, writeRecording } from '../../../course/recordings.ts'
import type { Setting } from '../check-state.ts'
import type { Checkpoints } from '../checkpoints.ts'
import type { Observed, ProofContext } from '../observe.ts'
import { getCheckName, listShownLines } from '../proofs.ts'
import { listRecordableStates, type State } from '../states.ts'
import { makeStates } from '../verify.ts'
import { hashDescription, hashDetails, hashSystems } from './digests.ts'
import { canKeepExperiments, getExperiments, type RecordedExperiments } from './experiments.ts'
import type { LabRecording } from './format.ts'
import { listStateInputs } from './inputs.ts'
import { type LabReplay, readLabRecordings, replayRecording } from './replay-lab.ts'
import { type Stamps, stampInputs } from './stamps.ts'
import { listChangedScripts } from './status.ts'

/**
 * Lists the states to record: states that are missing, stale or named, or that have a wrong result. Mistakes that share
 * a file are recorded again together, so they are in one list.
 */
export const listStatesToRecord = (
  { unrecorded, all }: LabReplay,
  named: readonly State[]
): readonly (readonly State[])[] => [
  ...unrecorded.flatMap(({ state, kind }) => (kind === 'stale' ? [] : [[state]])),
  ...all
    .filter(
      ({ states, status, holds }) => status === 'stale' || !holds || states.some((state) => named.includes(state))
    )
    .map(({ states }) => states)
]

/** Measures the time from the first probe run until each check passed, scaled to the reference machine. */
const waitedFor = (lab: CourseLab, { checks }: LabResult, slowness: number): LabRecording['waited'] => {
  const judged = listFactChecks(lab).flatMap(({ id, within = 0 }) =>
    checks.filter((check) => getCheckName(check.id) === id).map((check) => ({ ...check, id, within }))
  )
  const firstProbeRun = Math.min(...judged.map(({ durationMs }) => durationMs))
  const times = judged
    .filter(({ outcome }) => outcome === 'pass')
    // The last probe run may end after the limit.
    .map(
      ({ id, within, durationMs }) =>
        [id, Math.min(within, Math.round((durationMs - firstProbeRun) / slowness))] as const
    )
  return Object.fromEntries(times.filter(([, time]) => time > 0))
}

export const buildRecording = (
  { open, study }: Pick<ProofContext, 'open' | 'study'>,
  lab: CourseLab,
  { states, result, outputs, experiments, kept, described, slowness }: Observed,
  { madeBy, tookMs }: Pick<LabRecording, 'madeBy' | 'tookMs'>
): LabRecording => {
  const { release, prefix } = open.manifest
  const { topology } = open.controllers.identity
  const { seed } = study
  return {
    version: 1,
    lab: lab.id,
    states,
    release,
    at: new Date().toISOString(),
    tookMs,
    seed,
    prefix,
    madeBy,
    sections: outputs.forRecording(topology, study.course),
    ...(described && {
      description: {
        sent: hashDescription(lab),
        systems: hashSystems(lab),
        details: hashDetails(lab),
        ...(result.outcome === 'pass' && { isRight: true }),
        nodes: described
      }
    }),
    experiments: Object.fromEntries(experiments),
    ...(Object.keys(kept?.experiments ?? {}).length > 0 && kept),
    waited: waitedFor(lab, result, slowness)
  }
}

const verdictOf = ({ checks }: LabResult): string =>
  JSON.stringify(
    checks.map((one) => [one.id, one.outcome, one.diagnoses?.map(({ code }) => code), listShownLines(one)])
  )

/**
 * Stores a recording in place of the earlier recordings of its states.
 * @returns false, and stores nothing, if its replay gives another verdict than the live run
 */
export const storeRecording = async (
  { course, locale }: Pick<Setting, 'course' | 'locale'>,
  lab: CourseLab,
  recording: LabRecording,
  live: LabResult
): Promise<boolean> => {
  const { result, changes } = await replayRecording(course, lab, recording, locale)
  if (listChangedScripts(changes).length > 0 || verdictOf(result) !== verdictOf(live)) return false
  const folder = getLabRecordingsFolder(course, recording.release, lab.id)
  const [name = ''] = recording.states
  await writeRecording(folder, name, recording)
  for (const [other, earlier] of await readLabRecordings(course, lab, recording.release)) {
    const isReplaced = (earlier?.states ?? [other]).some((state) => recording.states.includes(state))
    if (other !== name && isReplaced) await removeRecording(folder, other)
  }
  return true
}

/** Reads the experiments that need not run again, by the joined states of their recording. */
export const readKeptExperiments = async (
  course: Course,
  lab: CourseLab,
  release: Release,
  states: readonly string[]
): Promise<ReadonlyMap<string, RecordedExperiments>> => {
  const kept = new Map<string, RecordedExperiments>()
  for (const recording of (await readLabRecordings(course, lab, release)).values()) {
    if (!recording?.states.some((state) => states.includes(state))) continue
    const replayed = await replayRecording(course, lab, recording, 'en')
    if (canKeepExperiments(course, lab, recording, replayed))
      kept.set(recording.states.join(), getExperiments(recording))
  }
  return kept
}

/** Records states of a lab. Each state is stored at once, so an interrupted run loses nothing. */
export const recordStates = async (
  points: Checkpoints,
  lab: CourseLab,
  states: readonly State[],
  onRefused: (states: readonly State[]) => void
): Promise<void> => {
  const { open, study, locale } = points.contextFor(lab)
  // The stamps are taken first, because a script that changes during the run must not count as recorded.
  const stamps = new Map<State, Stamps>()
  for (const state of states) {
    stamps.set(state, stampInputs(await listStateInputs(study, open.manifest.release, lab, [state]), study.values))
  }
  const kept = await readKeptExperiments(study.course, lab, open.manifest.release, states)
  const elapsed = (): number => Math.round(performance.now() - points.buildingMs)
  let began = elapsed()
  const store = async (observed: Observed): Promise<void> => {
    const madeBy = Object.fromEntries(observed.states.flatMap((state) => Object.entries(stamps.get(state) ?? {})))
    const recording = buildRecording(points.contextFor(lab), lab, observed, { madeBy, tookMs: elapsed() - began })
    began = elapsed()
    const isStored = await storeRecording({ course: study.course, locale }, lab, recording, observed.result)
    if (!isStored) onRefused(observed.states)
  }
  await makeStates(points, lab, states, store, (made) => kept.get(made.join()))
}

/** Removes the recordings of mistakes and routes that the lab does not have. */
export const removeLeftovers = async (course: Course, lab: CourseLab, release: Release): Promise<void> => {
  const known: readonly string[] = listRecordableStates(lab, release)
  for (const [name, recording] of await readLabRecordings(course, lab, release)) {
    const isUsed = (recording?.states ?? [name]).some((state) => known.includes(state))
    if (!isUsed) await removeRecording(getLabRecordingsFolder(course, release, lab.id), name)
  }
}
