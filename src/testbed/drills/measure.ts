import { drawNodes } from '../../base/draw.ts'
import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import type { Measurement } from '../../checks/drills/recording.ts'
import { servedFor } from '../../checks/drills/score.ts'
import { findKnownEnd, findLastEnd, isServed } from '../../checks/outages/outage.ts'
import type { Timeline } from '../../checks/outages/timeline.ts'
import { type DrillCommon, operationNames } from '../../course/drills/schema.ts'
import type { Study } from '../../progress/study/study.ts'
import { type TestbedContext, withTestbed } from '../machines/session.ts'
import { baseline } from './begin.ts'
import { appendMark } from './log-file.ts'
import { writeRecording } from './recordings.ts'
import { runSteps } from './steps.ts'
import {
  countWrites,
  leaveStage,
  makeRecordingHead,
  makeRunId,
  startRecorder,
  waitForTimeline,
  withSavedStage
} from './watch.ts'

/** The cluster gets this many milliseconds to get over a fault. */
const recoveryLimit = 150_000

/** Keeps the operations that were answered at least once, because the learner has built their services. */
const usable = ({ tracks }: Timeline): Timeline['tracks'] => tracks.filter(({ answered }) => answered > 0)

/**
 * Measures one fault on the cluster as it is, whatever its checks say, and rolls the controllers back.
 * @throws environment error `drill-client-unserved` where no service answers
 */
export const measureFault = (
  context: TestbedContext,
  {
    study,
    common,
    fault
  }: { readonly study: Study; readonly common: DrillCommon; readonly fault: DrillCommon['faults'][number] },
  job: Job
): Promise<Measurement> =>
  withTestbed(context, 'exclusively', job, async (testbed) => {
    const { measurement, stage } = await withSavedStage({ testbed, study, job }, async (stage) => {
      const draw = { seed: study.seed, attempt: 0 }
      const kept = drawNodes(fault.id, draw)
      const watched = await startRecorder(context, stage, {
        run: makeRunId(),
        name: fault.id,
        operations: operationNames,
        draw,
        kept
      })
      const isReady = await waitForTimeline(
        watched,
        baseline.limit,
        (seen) =>
          findKnownEnd(seen) > 2 * baseline.length && isServed(usable(seen), findKnownEnd(seen), baseline.length)
      )
      const before = (await watched.read()).timeline
      if (!isReady) {
        const [track] = before.tracks
        throw environmentError('drill-client-unserved', {
          operation: track?.name ?? '',
          detail: track?.errors[0]?.text
        })
      }
      const names = usable(before).map(({ name }) => name)
      const measured = (seen: Timeline): Timeline => ({
        ...seen,
        tracks: seen.tracks.filter(({ name }) => names.includes(name))
      })

      await appendMark(testbed.home, 'fault')
      await runSteps(watched, fault.steps, kept)
      const from = Date.now() - watched.current.startedAt
      job.report({ step: 'wait-for-client' })
      const isBack = await waitForTimeline(watched, recoveryLimit, (seen) => {
        const until = findKnownEnd(measured(seen))
        return until >= from + servedFor && isServed(measured(seen).tracks, until, servedFor)
      })
      const after = measured((await watched.read()).timeline)
      await appendMark(
        testbed.home,
        'judged',
        watched.current.startedAt + (isBack ? findKnownEnd(after) : findLastEnd(after))
      )
      const writes = await countWrites(watched, common, isBack)
      const head = makeRecordingHead(watched, await watched.read())
      return { stage, measurement: { ...head, timeline: measured(head.timeline), ...writes, fault: fault.id } }
    })
    await writeRecording(testbed.home, measurement)
    await leaveStage(stage)
    return measurement
  })
