import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import { callError, QuorateError } from '../../base/errors.ts'
import {
  type ClientRecording,
  clientRecordingSchema,
  type DrillRecording,
  getFaultId,
  maxNotesLength
} from '../../checks/drills/recording.ts'
import { type FailureStep, stepsSchema } from '../../checks/outages/steps.ts'
import { listFolderNames } from '../../course/load/files.ts'
import { onCall } from '../../progress/store/drill.ts'
import { readJson, writeJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'

const recordingFile = (home: Home, run: string): string => join(home.recordings, `${run}.json`)

const stepsFile = (home: Home, run: string): string => join(home.recordings, `${run}.steps`)

/** The steps have a file of their own, because a recording goes into submissions, which need no pictures. */
export const writeRecording = async (
  home: Home,
  recording: ClientRecording,
  steps?: readonly FailureStep[]
): Promise<void> => {
  await writeJson(recordingFile(home, recording.run), recording)
  if (steps !== undefined) await writeJson(stepsFile(home, recording.run), steps)
}

/** A recording from a submission or from an earlier release has no steps. */
export const readSteps = async (home: Home, { run }: ClientRecording): Promise<readonly FailureStep[]> =>
  (await readJson(stepsFile(home, run), stepsSchema)) ?? []

/** Reads all recordings, oldest first. A damaged file is left out, so that it does not hide the other files. */
export const readRecordings = async (home: Home): Promise<readonly ClientRecording[]> => {
  const names = listFolderNames(home.recordings).filter((name) => name.endsWith('.json'))
  const all = await Promise.all(
    names.map((name) =>
      readJson(join(home.recordings, name), clientRecordingSchema).catch((error: unknown) => {
        if (!(error instanceof QuorateError && error.code === 'file-damaged')) throw error
      })
    )
  )
  return all.flatMap((one) => one ?? []).sort((one, other) => one.startedAt.localeCompare(other.startedAt))
}

export const isOfDrill = (recording: ClientRecording): recording is DrillRecording => 'drill' in recording

/** Adds the learner's own sentences to a recording. */
export const saveNotes = async (home: Home, recording: DrillRecording, notes: string): Promise<DrillRecording> => {
  const noted = { ...recording, notes: notes.trim().slice(0, maxNotesLength) }
  await writeRecording(home, noted)
  return noted
}

/** This many bytes are more than any recording that fits its schema. */
const maxFileBytes = 4 * 1024 ** 2

const namesOf = (one: ClientRecording): readonly string[] =>
  isOfDrill(one) ? [one.run, one.drill, ...(one.incident ? [onCall] : [])] : [one.run, getFaultId(one)]

/**
 * Finds a recording by its run, by its file, or as the latest recording of a drill, fault or shift. Without a name, the
 * latest of all recordings is meant. @throws call error `recording-absent` or `recording-wrong`
 */
export const findRecording = async <T extends ClientRecording>(
  home: Home,
  name: string | undefined,
  isWanted: (recording: ClientRecording) => recording is T
): Promise<T> => {
  const found = (await readRecordings(home))
    .filter(isWanted)
    .findLast((one) => name === undefined || namesOf(one).includes(name))
  if (found !== undefined) return found
  const file = name === undefined ? undefined : await stat(name).catch(() => undefined)
  if (name === undefined || file === undefined) throw callError('recording-absent', { name: name?.slice(0, 200) })
  const read =
    file.isFile() && file.size <= maxFileBytes
      ? await readJson(name, clientRecordingSchema).catch(() => undefined)
      : undefined
  if (read === undefined || !isWanted(read)) throw callError('recording-wrong', { file: name })
  return read
}
