import { performance } from 'node:perf_hooks'
import type { Release } from '../../../base/release.ts'
import { once } from '../../../base/remember.ts'
import { buildTopology } from '../../../base/topology.ts'
import type { RightSetups } from '../../../checks/causes/right-setups.ts'
import type { ExperimentEnd } from '../../../checks/judge/experiment.ts'
import type { LabResult } from '../../../checks/judge/outcome.ts'
import { addRecordedExperiments, type PlannedExperiment } from '../../../checks/judge/plan/plan.ts'
import { dropSteps } from '../../../course/check-versions.ts'
import { type Course, type CourseLab, isOfQuestions, listFactChecks } from '../../../course/course.ts'
import {
  getLabRecordingsFolder,
  isOfRightSetup,
  listRecordingNames,
  readRecording
} from '../../../course/recordings.ts'
import { drawValues, type Values } from '../../../course/variables.ts'
import type { Locale } from '../../../i18n/messages.ts'
import type { RecordingFault } from '../../../i18n/subjects/proofs.ts'
import { runProbes } from '../../../testbed/inspect/facts-reader.ts'
import { addDifferences, checkLab, type Setting } from '../check-state.ts'
import { type Checked, judgeLab, type LabProof } from '../proofs.ts'
import { listRecordableStates, type State, selectStateExperiments } from '../states.ts'
import { nameChangedChecks } from './changed-checks.ts'
import { hashDescription, hashDetails, hashSystems } from './digests.ts'
import { getExperiments, replayExperiment } from './experiments.ts'
import { type LabRecording, labRecordingSchema, type ProofRecording, type RecordingTimes } from './format.ts'
import { getExperimentInput, listStateInputs } from './inputs.ts'
import { answerFromRecording, restoreRecordedChecks } from './outputs.ts'
import { findChanges } from './stamps.ts'
import { type Changes, isReplayed, makeStaleFault, type RecordingStatus, rateRecording } from './status.ts'

/** Restores the values and addresses of the testbed on which a recording was made. */
export const restoreSetting = (course: Course, { seed, prefix }: ProofRecording, locale: Locale): Setting => {
  const topology = buildTopology(prefix)
  return { course, topology, locale, values: drawValues(course.file.variables, seed, topology) }
}

export interface Replayed extends Checked {
  readonly values: Values
  /** Returns the result as a learner gets it. `result` lacks this comparison, so a proof needs only its own file. */
  readonly comparedWith: (right: RightSetups) => LabResult
  readonly changes: Changes
  readonly times: RecordingTimes
}

/** Lists the parts of the controllers' description that today's checks would read, and that a recording lacks. */
const lackingDescription = (lab: CourseLab, { description, states }: LabRecording): readonly string[] => {
  if (description === undefined) return states.some(isOfRightSetup) ? ['description'] : []
  return [
    ...(description.sent === hashDescription(lab) ? [] : ['description']),
    ...(description.systems === hashSystems(lab) ? [] : ['description of systems']),
    ...(description.details === hashDetails(lab) ? [] : ['description of details'])
  ]
}

/** Runs today's checks, diagnoses and comparisons of a lab over a recording. */
export const replayRecording = async (
  course: Course,
  lab: CourseLab,
  recording: LabRecording,
  locale: Locale
): Promise<Replayed> => {
  const { release, description, waited, at, seed, tookMs } = recording
  const setting = restoreSetting(course, recording, locale)
  const { topology, values } = setting
  const states = listRecordableStates(lab, release).filter((state) => recording.states.includes(state))
  const changes = findChanges(await listStateInputs(setting, release, lab, states), values, recording.madeBy)
  for (const { id, within = 0 } of listFactChecks(lab))
    if (within < (waited[id] ?? 0)) changes.set(`within ${id}`, 'own')
  const ask = answerFromRecording(recording.sections, topology, (part) => changes.set(part, 'evidence'))
  // A solution or a route proves that today's checks can pass, so no earlier version will do.
  const isProofOfChecks = states.some((state) => isOfRightSetup(state) && state !== 'solved-again')
  const endOf = ({ check }: PlannedExperiment): ExperimentEnd | undefined => {
    const earlier = (isProofOfChecks ? [] : (check.earlier ?? [])).flatMap((version) =>
      'without' in version ? dropSteps(check, version.without) : []
    )
    for (const version of [check, ...earlier]) {
      const end = replayExperiment(course, getExperiments(recording), version)
      if (end === undefined) continue
      if (version !== check) changes.set(`newer check ${lab.id}.${check.id}`, 'evidence')
      return end
    }
    changes.set(getExperimentInput(check).name, 'own')
    return undefined
  }
  const judged = isProofOfChecks
    ? lab
    : restoreRecordedChecks(lab, recording.sections, (part) => changes.set(part, 'evidence'))
  const checked = await checkLab(setting, judged, {
    collect: (wanted) => runProbes(ask, topology, wanted),
    experiments: (facts) => addRecordedExperiments(facts, endOf, selectStateExperiments(lab, states)),
    signal: new AbortController().signal
  })
  for (const part of lackingDescription(lab, recording)) changes.set(part, 'evidence')
  const comparedWith = (right?: RightSetups): LabResult =>
    description === undefined ? checked : addDifferences(setting, lab, checked, description.nodes, right)
  const getResult = once(comparedWith)
  return {
    states,
    get result() {
      return getResult()
    },
    comparedWith,
    values,
    changes,
    times: { at, seed, tookMs }
  }
}

/** @returns undefined for a recording that was edited, renamed or copied there */
export const readLabRecording = async (
  course: Course,
  lab: CourseLab,
  release: Release,
  name: string
): Promise<LabRecording | undefined> => {
  const recording = await readRecording(getLabRecordingsFolder(course, release, lab.id), name, labRecordingSchema)
  return recording?.lab === lab.id && recording.release === release && recording.states[0] === name
    ? recording
    : undefined
}

/** Reads a lab's recordings on a release by their names. A recording that does not count is undefined. */
export const readLabRecordings = async (
  course: Course,
  lab: CourseLab,
  release: Release
): Promise<ReadonlyMap<string, LabRecording | undefined>> => {
  const found = new Map<string, LabRecording | undefined>()
  for (const name of await listRecordingNames(getLabRecordingsFolder(course, release, lab.id))) {
    found.set(name, await readLabRecording(course, lab, release, name))
  }
  return found
}

/** Tells whether a lab's solved state has passed on controllers with today's image, solutions and experiments. */
export const hasSolvedPassed = async (course: Course, lab: CourseLab, release: Release): Promise<boolean> => {
  if (isOfQuestions(lab)) return true
  if (!(await listRecordingNames(getLabRecordingsFolder(course, release, lab.id))).includes('solved')) return false
  const recording = await readLabRecording(course, lab, release, 'solved')
  if (recording === undefined) return false
  const { result, changes } = await replayRecording(course, lab, recording, 'en')
  return result.outcome === 'pass' && [...changes.values()].every((kind) => kind === 'evidence')
}

export interface RatedRecording extends Replayed {
  readonly status: RecordingStatus
  /** A recording holds if its replay has the result that its states require. */
  readonly holds: boolean
}

export interface LabReplay {
  /** The proof rests on the fresh and the carried recordings. */
  readonly proof: LabProof
  /** These wanted states have neither a fresh nor a carried recording. */
  readonly unrecorded: readonly (RecordingFault & { readonly state: State })[]
  /** `replayed` has the fresh and the carried recordings, and `all` also has the stale recordings. */
  readonly replayed: readonly RatedRecording[]
  readonly all: readonly RatedRecording[]
}

/** Judges states of a lab by its recordings. It needs no controllers. */
export const replayLab = async (
  course: Course,
  lab: CourseLab,
  { release, states, locale }: { readonly release: Release; readonly states: readonly State[]; readonly locale: Locale }
): Promise<LabReplay> => {
  const began = performance.now()
  const recordings = await readLabRecordings(course, lab, release)
  const hasPassed = await hasSolvedPassed(course, lab, release)
  const all: RatedRecording[] = []
  for (const recording of recordings.values()) {
    if (recording === undefined || !states.some((state) => recording.states.includes(state))) continue
    const replayed = await replayRecording(course, lab, recording, locale)
    const holds = judgeLab(lab, replayed.states, [replayed]).ok
    const status = rateRecording(replayed.changes, holds, hasPassed)
    const awaitsItself = status === 'awaits-solved' && replayed.states.includes('solved')
    all.push({ ...replayed, holds, status: awaitsItself ? 'stale' : status })
  }
  const replayed = all.filter(({ status }) => isReplayed(status))
  const unrecorded = states.flatMap((state): LabReplay['unrecorded'] => {
    const hasState = (recording: Replayed): boolean => recording.states.includes(state)
    if (replayed.some(hasState)) return []
    const stale = all.find(hasState)
    if (stale !== undefined) return [{ state, ...makeStaleFault(stale.status, nameChangedChecks(stale.changes, lab)) }]
    return [{ state, kind: recordings.has(state) ? 'edited' : 'missing' }]
  })
  return { proof: judgeLab(lab, states, replayed, performance.now() - began), unrecorded, replayed, all }
}
