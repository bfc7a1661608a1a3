import { randomInt } from 'node:crypto'
import { drawNodes } from '../../base/draw.ts'
import { callError, environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { pause } from '../../base/pause.ts'
import { type DrillDraw, drawCause, makeDraw, makeSharedDraw } from '../../checks/drills/draw.ts'
import type { Incident } from '../../checks/drills/shift.ts'
import type { CheckResult } from '../../checks/judge/outcome.ts'
import { findKnownEnd, findLastEnd, isServed, measureOutage } from '../../checks/outages/outage.ts'
import type { Drill } from '../../course/drills/drills.ts'
import type { DrillCause } from '../../course/drills/schema.ts'
import { deriveDrillSeed } from '../../course/grading/exam.ts'
import { findPart } from '../../course/grading/parts.ts'
import type { Locale } from '../../i18n/messages.ts'
import { countAttempts, listRuns } from '../../progress/drills/runs.ts'
import { appendJournal, readJournal } from '../../progress/journal/journal.ts'
import { onCall, writeCurrentDrill } from '../../progress/store/drill.ts'
import type { Study } from '../../progress/study/study.ts'
import { findClosureError } from '../../progress/study/study.ts'
import { type TestbedContext, withTestbed } from '../machines/session.ts'
import { noteCommands } from './commands.ts'
import { findUnpassed } from './health.ts'
import { appendMark } from './log-file.ts'
import { runSteps, type Stage } from './steps.ts'
import { makeRunId, startRecorder, type Watched, waitForTimeline, withSavedStage } from './watch.ts'

/** Before the fault, the client has to be served for `length` ms, and gets `limit` ms for that. */
const baseline = { length: 5000, limit: 60_000 } as const

/** A fault has to cause `outage` ms of outage, and gets `limit` ms for that. */
const symptom = { outage: 2000, limit: 90_000 } as const

/** A drill without a fault takes about as many ms to begin as any other, so that the wait gives nothing away. */
const pretended = { least: 3000, most: 15_000 } as const

/** @throws environment error `drill-client-unserved` with the client's most frequent error */
const requireServed = async (watched: Watched): Promise<void> => {
  if (
    await waitForTimeline(watched, baseline.limit, (seen) => isServed(seen.tracks, findKnownEnd(seen), baseline.length))
  )
    return
  const [worst] = (await watched.read()).timeline.tracks.toSorted(
    (one, other) => other.failed + other.slow - one.failed - one.slow
  )
  throw environmentError('drill-client-unserved', { operation: worst?.name ?? '', detail: worst?.errors[0]?.text })
}

/** @returns the kept values @throws environment error `drill-no-symptom` */
const inject = async (watched: Watched, cause: DrillCause, shownAs: string): Promise<Watched['current']['kept']> => {
  const { testbed, job, current } = watched
  job.report({ step: 'place-fault' })
  await appendMark(testbed.home, 'fault')
  if (cause.kind === 'none') await pause(randomInt(pretended.least, pretended.most), job.signal)
  if (cause.kind !== 'fault') return current.kept
  const kept = await runSteps(watched, cause.inject, current.kept)
  // Outage during the steps does not count, because the cluster may have got over it.
  const from = Date.now() - current.startedAt
  const isSeen = await waitForTimeline(watched, symptom.limit, (seen) => {
    const tracks = seen.tracks.filter(({ name }) => cause.shows.includes(name))
    return measureOutage(tracks, from, findLastEnd(seen)) >= symptom.outage
  })
  if (!isSeen) throw environmentError('drill-no-symptom', { drill: shownAs })
  return kept
}

interface Placement {
  readonly drill: Drill
  readonly draw: DrillDraw
  readonly run: string
  /** Errors call the drill by this name. */
  readonly shownAs?: string
}

/** Puts the fault of a draw into a healthy cluster. After a failure, the controllers are as they were. */
export const placeDrill = (
  context: TestbedContext,
  healthy: Stage,
  { drill, draw, run, shownAs = drill.id }: Placement
): Promise<Watched> =>
  withSavedStage(healthy, async (stage) => {
    const cause = drawCause(drill, draw)
    // A cluster may have to form again after all its members were frozen for the snapshot.
    await findUnpassed(stage, drill, 'en')
    stage.job.report({ step: 'prepare-drill' })
    const steps = [noteCommands, ...drill.prepare, ...(cause.kind === 'none' ? [] : cause.prepare)]
    const kept = await runSteps(stage, steps, drawNodes(drill.id, draw))
    const watched = await startRecorder(context, stage, {
      run,
      name: drill.id,
      operations: drill.operations,
      draw,
      kept
    })
    await requireServed(watched)
    return {
      ...watched,
      current: { ...watched.current, kept: await inject(watched, cause, shownAs), phase: 'running' }
    }
  })

export interface BeginOptions {
  readonly study: Study
  readonly drill: Drill
  /** A run with another seed than the learner's own never counts. */
  readonly seed: string | undefined
  /** A run that is an incident of a shift never counts either. */
  readonly incident?: Pick<Incident, 'number' | 'draw'> | undefined
  readonly locale: Locale
}

/** Begins a drill. @returns the check that has to pass first, if the cluster is not healthy enough */
export const beginDrill = async (
  context: TestbedContext,
  { study, drill, seed, incident, locale }: BeginOptions,
  job: Job
): Promise<CheckResult | undefined> => {
  const { home } = context
  if (seed !== undefined && study.exam) throw callError('exam-no-practice', { drill: drill.id })
  const closure = findClosureError(study, findPart(study.course, 'drill', drill.id)?.id ?? drill.id)
  if (closure !== undefined) throw closure
  return withTestbed(context, 'exclusively', job, async (testbed) => {
    const stage = { testbed, study, job }
    const [unpassed] = await findUnpassed(stage, drill, locale)
    if (unpassed !== undefined) return unpassed
    const draw =
      incident?.draw ??
      (seed === undefined
        ? makeDraw(drill, {
            seed: deriveDrillSeed(study.seed, study.exam?.id),
            attempt: countAttempts(listRuns(await readJournal(home)), drill.id),
            isOfExam: study.exam !== undefined
          })
        : makeSharedDraw(seed))
    const shownAs = incident === undefined ? drill.id : onCall
    const isPractice = seed !== undefined || incident !== undefined
    const run = makeRunId()
    // The event comes before the fault. If the fault does not fit this cluster, the next attempt draws another fault.
    await appendJournal(home, { event: 'drill-begun', drill: shownAs, run, isPractice })
    const { current } = await placeDrill(context, stage, { drill, draw, run, shownAs })
    await writeCurrentDrill(home, {
      ...current,
      ...(incident && { incident: { number: incident.number, reportedAt: Date.now() } })
    })
    return undefined
  })
}
