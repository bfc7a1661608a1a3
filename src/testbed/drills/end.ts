import { callError, environmentError, QuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { isNodeName, type NodeName, nodeNames } from '../../base/topology.ts'
import { drawCause } from '../../checks/drills/draw.ts'
import { type DrillRecording, hashRecording } from '../../checks/drills/recording.ts'
import { scoreRun, servedFor } from '../../checks/drills/score.ts'
import { findKnownEnd, findLastEnd, isServed } from '../../checks/outages/outage.ts'
import { maxRunSeconds } from '../../checks/outages/timeline.ts'
import type { Drill, Drills } from '../../course/drills/drills.ts'
import type { DrillCause, DrillStep } from '../../course/drills/schema.ts'
import { appendJournal, readJournal } from '../../progress/journal/journal.ts'
import { nameDrillForLearner, writeCurrentDrill } from '../../progress/store/drill.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/study.ts'
import { type TestbedContext, withTestbed } from '../machines/session.ts'
import { findUnpassed, summarizeEndChecks } from './health.ts'
import { requireLiveDrill } from './live.ts'
import { appendMark } from './log-file.ts'
import { writeRecording } from './recordings.ts'
import { runSteps } from './steps.ts'
import { countWrites, leaveStage, makeRecordingHead, type Watched, waitForTimeline } from './watch.ts'

/** The service gets this many milliseconds to come back after the learner has said that it is repaired. */
const comebackLimit = servedFor + 45_000

/**
 * Load on the lab host doubles the comeback limit at most. Otherwise the verdict on a failed repair can take half an
 * hour, and a run that overload has spoiled does not count anyway.
 */
export const getComebackSlowness = (testbed: Testbed): number =>
  Math.min(getSlowness(testbed), 2 * testbed.manifest.slowness)

/** Tells whether steps succeed. They may fail on a cluster that a repair has changed. */
const succeed = (watched: Watched, steps: readonly DrillStep[]): Promise<boolean> =>
  runSteps(watched, steps, watched.current.kept).then(
    () => true,
    (error: unknown) => {
      if (error instanceof QuorateError && ['drill-step-failed', 'drill-no-target'].includes(error.code)) return false
      throw error
    }
  )

const nodesAtFault = (cause: DrillCause, { kept }: Watched['current']): NodeName[] => {
  if (cause.kind !== 'fault') return []
  const { nodes } = cause.answer
  return Array.isArray(nodes) ? nodes.map((name) => kept[name] ?? '').filter(isNodeName) : [...nodeNames]
}

const incidentOf = (
  { incident }: Watched['current'],
  answeredAt: number | undefined
): Pick<DrillRecording, 'incident'> => {
  if (incident === undefined) return {}
  const { number, reportedAt } = incident
  // The clock of the lab host may have been set meanwhile.
  const after = (at: number): number => Math.min(maxRunSeconds * 1000, Math.max(0, Math.round(at - reportedAt)))
  return { incident: { number, ...(answeredAt !== undefined && { answeredAfter: after(answeredAt) }) } }
}

/** Waits until the service is back, and marks the end of the outage that counts. */
const awaitService = async (watched: Watched, cause: DrillCause, end: DrillRecording['end']): Promise<boolean> => {
  const { current, testbed, job } = watched
  job.report({ step: 'wait-for-client' })
  const declared = Date.now() - current.startedAt
  const limited = { ...watched, testbed: { ...testbed, slowness: getComebackSlowness(testbed) } }
  const isBack =
    end === 'finished' &&
    (cause.kind === 'none' ||
      (await waitForTimeline(limited, comebackLimit, (seen) => {
        const until = findKnownEnd(seen)
        return (
          until >= Math.max(declared, (seen.marks.fault ?? 0) + servedFor) && isServed(seen.tracks, until, servedFor)
        )
      })))
  const { timeline } = await watched.read()
  await appendMark(
    testbed.home,
    'judged',
    current.startedAt + (isBack ? findKnownEnd(timeline) : findLastEnd(timeline))
  )
  return isBack
}

/** Repeats the event that brought the outage, and lets the client watch. */
const repeatFault = async (watched: Watched, cause: DrillCause): Promise<void> => {
  if (cause.kind !== 'fault' || cause.again === undefined) return
  const { testbed, job, current } = watched
  job.report({ step: 'repeat-fault' })
  await appendMark(testbed.home, 'again')
  if (!(await succeed(watched, cause.again.steps))) return
  const until = Date.now() - current.startedAt + cause.again.watch * testbed.manifest.slowness
  if (await waitForTimeline(watched, 2 * cause.again.watch, (seen) => findKnownEnd(seen) >= until)) {
    await appendMark(testbed.home, 'watched', current.startedAt + until)
  }
}

/** Finds out how a drill has ended. An interruption while it waits for the service leaves the drill running. */
export const judgeDrill = async (
  watched: Watched,
  drill: Drill,
  end: DrillRecording['end']
): Promise<DrillRecording> => {
  const { current, testbed } = watched
  const cause = drawCause(drill, current.draw)
  const isBack = await awaitService(watched, cause, end)
  await writeCurrentDrill(testbed.home, { ...current, phase: 'ending' })
  const journal = await readJournal(testbed.home)
  const begun = journal.findLastIndex((line) => line.event === 'drill-begun' && line.run === current.run)
  const isRolledBack = begun >= 0 && journal.slice(begun).some(({ event }) => event === 'snapshot-restored')
  const writes = await countWrites(watched, drill.common, isBack)
  if (cause.kind === 'fault' && isBack && !isRolledBack) await succeed(watched, cause.after)
  const unpassed = end === 'finished' ? await findUnpassed(watched, drill, 'en') : []
  const work = cause.kind === 'work' && end === 'finished' ? { isWorkDone: await succeed(watched, cause.done) } : {}
  if (isBack && unpassed.length === 0 && !isRolledBack) await repeatFault(watched, cause)
  const tally = await watched.read()
  return {
    ...makeRecordingHead(watched, tally),
    ...writes,
    drill: drill.id,
    cause: cause.id,
    nodes: nodesAtFault(cause, current),
    end,
    firstAnswer: tally.firstAnswer,
    answer: tally.answer,
    isRolledBack,
    ...work,
    ...summarizeEndChecks(unpassed),
    ...incidentOf(current, tally.answeredAt)
  }
}

export interface EndOptions {
  readonly study: Study
  readonly drills: Drills
  readonly end: DrillRecording['end']
  /** This callback runs before the rollback, which takes a minute or two. */
  readonly onJudged?: (recording: DrillRecording) => unknown
}

/**
 * Judges the running drill, stores its recording, and rolls the controllers back.
 * @throws call error `drill-unanswered`, environment errors `drill-overloaded` and those of `requireLiveDrill`
 */
export const endDrill = (
  context: TestbedContext,
  { study, drills, end, onJudged }: EndOptions,
  job: Job
): Promise<DrillRecording> =>
  withTestbed(context, 'beside-drill', job, async (testbed) => {
    const { home } = testbed
    const { drill, current, read } = await requireLiveDrill(home, drills)
    const cause = drawCause(drill, current.draw)
    if (end === 'finished' && cause.kind !== 'work' && (await read()).answer.isWrong === undefined) {
      throw callError('drill-unanswered', {})
    }
    const watched = { testbed, study, job, current, read }
    const recording = await judgeDrill(watched, drill, end)
    const { total: score, isAccepted } = scoreRun(recording, drill, cause)
    // Overload can only make a result worse, so a good result stands.
    if (end === 'finished' && !isAccepted && (await read()).wasOverloaded) {
      await leaveStage(watched)
      throw environmentError('drill-overloaded', { drill: nameDrillForLearner(current) })
    }
    await writeRecording(home, recording, (await read()).steps)
    await appendJournal(home, {
      event: 'drill-ended',
      drill: nameDrillForLearner(current),
      run: current.run,
      score,
      digest: hashRecording(recording),
      ...(cause.kind === 'none' && { isFalseAlarm: true })
    })
    try {
      await onJudged?.(recording)
    } finally {
      await leaveStage(watched)
    }
    return recording
  })
