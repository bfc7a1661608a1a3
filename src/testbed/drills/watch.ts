import { randomBytes } from 'node:crypto'
import { join } from 'node:path'
import { environmentError } from '../../base/errors.ts'
import { pause } from '../../base/pause.ts'
import { startInBackground } from '../../base/programs/background.ts'
import type { ClientRecording } from '../../checks/drills/recording.ts'
import type { Kept } from '../../checks/judge/experiment.ts'
import type { Tally } from '../../checks/outages/tally.ts'
import type { Timeline } from '../../checks/outages/timeline.ts'
import { fillClientSettings } from '../../course/drills/drills.ts'
import type { DrillCommon, OperationName } from '../../course/drills/schema.ts'
import { drillPoint } from '../../progress/snapshots/snapshot-names.ts'
import { type CurrentDrill, writeCurrentDrill } from '../../progress/store/drill.ts'
import { removeFile } from '../../progress/store/files.ts'
import { findHolder } from '../../progress/store/lock.ts'
import { getSlowness } from '../../progress/store/testbed.ts'
import { readStoredRows } from '../client/database.ts'
import { countLost, deliveryLimit } from '../client/writes.ts'
import type { TestbedContext } from '../machines/session.ts'
import { restoreReturnPoint } from '../snapshots/rollback.ts'
import { saveSnapshot } from '../snapshots/snapshots.ts'
import { followLog, type ReadLog } from './log-file.ts'
import type { Stage } from './steps.ts'

// A drill and its rehearsal share this code: a snapshot before, a recorder, and the wait for the client's results.

/** A watched stage has a recorder. */
export interface Watched extends Stage {
  readonly current: CurrentDrill
  readonly read: ReadLog
}

/** Rolls the controllers back to the state before the drill. An interruption does not stop the rollback. */
export const leaveStage = ({ testbed, job }: Stage): Promise<void> =>
  restoreReturnPoint(testbed, 'keep', { ...job, signal: new AbortController().signal })

/** Saves the controllers, and rolls them back if the work fails. After a kill, the next command rolls them back. */
export const withSavedStage = async <T>(stage: Stage, work: (stage: Stage) => Promise<T>): Promise<T> => {
  const saved = {
    ...stage,
    testbed: { ...stage.testbed, manifest: await saveSnapshot(stage.testbed, drillPoint, stage.job) }
  }
  try {
    return await work(saved)
  } catch (error) {
    await leaveStage(saved)
    throw error
  }
}

/** Makes the id of a run, which names its recording. */
export const makeRunId = (): string => randomBytes(4).toString('hex')

const pollInterval = 500

/** The recorder gets this many milliseconds to start. */
const startLimit = 30_000

/** Starts the recorder. @throws environment error `drill-client-ended` */
export const startRecorder = async (
  { program, courseFolder }: TestbedContext,
  stage: Stage,
  about: {
    readonly run: string
    readonly name: string
    readonly operations: readonly OperationName[]
    readonly draw: CurrentDrill['draw']
    readonly kept: Kept
  }
): Promise<Watched> => {
  const { home } = stage.testbed
  stage.job.report({ step: 'start-client' })
  const current: CurrentDrill = {
    ...about,
    operations: [...about.operations],
    phase: 'beginning',
    startedAt: Date.now()
  }
  await writeCurrentDrill(home, current)
  await removeFile(home.drillLog)
  const log = clientLog(stage)
  startInBackground({
    file: process.execPath,
    args: [program, '--course', courseFolder, 'drill-recorder'],
    environment: { ...process.env, QUORATE_HOME: home.folder },
    log
  })
  const read = followLog(home, current)
  for (let waited = 0; (await findHolder(home.drillLock)) === undefined; waited += pollInterval) {
    if (waited > startLimit * getSlowness(stage.testbed)) throw environmentError('drill-client-ended', { log })
    await pause(pollInterval, stage.job.signal)
  }
  return { ...stage, current, read }
}

const clientLog = ({ testbed }: Stage): string => join(testbed.home.folder, 'drills', 'client.log')

/**
 * Waits until the timeline shows something, or for about `limit` milliseconds on the reference machine. Time in which
 * the lab host sleeps does not count.
 * @throws environment error `drill-client-ended`
 */
export const waitForTimeline = async (
  watched: Watched,
  limit: number,
  holds: (timeline: Timeline) => boolean
): Promise<boolean> => {
  const { testbed, job, read } = watched
  for (let waited = 0; ; waited += pollInterval) {
    if (holds((await read()).timeline)) return true
    if (waited >= limit * Math.max(getSlowness(testbed), testbed.manifest.slowness)) return false
    if ((await findHolder(testbed.home.drillLock)) === undefined)
      throw environmentError('drill-client-ended', { log: clientLog(watched) })
    await pause(pollInterval, job.signal)
  }
}

/** Counts the acknowledged rows and messages that are gone. A service that is not back cannot be counted. */
export const countWrites = async (
  watched: Watched,
  common: DrillCommon,
  isBack: boolean
): Promise<Pick<ClientRecording, 'rows' | 'messages'>> => {
  const { testbed, study, job, read } = watched
  job.report({ step: 'count-writes' })
  const tally = await read()
  const [rows, messages] = [[...tally.acknowledged.row], [...tally.acknowledged.message]]
  const { database } = fillClientSettings(common, study.values)
  const stored =
    rows.length === 0 ? undefined : await readStoredRows(database, testbed.controllers.identity.topology.vip)
  const areDelivered = await waitForTimeline(watched, deliveryLimit, () =>
    messages.every((key) => tally.received.has(key))
  )
  return {
    rows: countLost(rows, stored),
    messages: countLost(messages, isBack || areDelivered ? tally.received : undefined)
  }
}

/** Returns the keys that all recordings have, apart from the writes. */
export const makeRecordingHead = (
  { current, testbed }: Watched,
  { timeline }: Tally
): Pick<ClientRecording, 'version' | 'run' | 'startedAt' | 'slowness' | 'timeline'> => ({
  version: 1,
  run: current.run,
  startedAt: new Date(current.startedAt).toISOString(),
  slowness: testbed.manifest.slowness,
  timeline
})
