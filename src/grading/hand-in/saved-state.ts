// This module takes a grade through its workspaces. Experiments disturb a cluster, so each workspace is graded from a
// snapshot, and the learner gets the open workspace back at the end.

import { callError, type QuorateError, toQuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { isExperiment } from '../../course/course.ts'
import { findReturnPoint, handInPoint } from '../../progress/snapshots/snapshot-names.ts'
import { removeFile } from '../../progress/store/files.ts'
import { readHandIn, writeHandIn } from '../../progress/store/hand-in.ts'
import type { Home } from '../../progress/store/home.ts'
import { acquireLock } from '../../progress/store/lock.ts'
import { findWorkspaceSnapshots, type SavedSnapshot, type TestbedManifest } from '../../progress/store/manifest.ts'
import { readPending } from '../../progress/store/pending.ts'
import { reloadManifest, saveManifest, type Testbed } from '../../progress/store/testbed.ts'
import { openStudy } from '../../progress/study/study.ts'
import type { SavedState } from '../../testbed/experiment/runner.ts'
import { dropSnapshots } from '../../testbed/snapshots/parking.ts'
import { moveToWorkspace, withRollback } from '../../testbed/snapshots/rollback.ts'
import { deleteDroppedSnapshots, deleteSnapshots, restoreSnapshot } from '../../testbed/snapshots/snapshots.ts'
import { saveLeftPoint } from '../../testbed/snapshots/undo-points.ts'
import { type Examined, type ExaminedStop, noteExamined } from './examine.ts'
import type { GradingPlan, Stop } from './plan.ts'
import { createResultStore, type GradedState, type HandIn, type ResultsSoFar } from './resume.ts'

export interface SavedForGrade extends Pick<SavedState, 'restore' | 'running'> {
  /** A resumed hand-in has these results from before its interruption. */
  readonly results?: ResultsSoFar | undefined
  readonly storeResults?: ((results: ResultsSoFar) => Promise<void>) | undefined
}

interface Tour<T> {
  readonly plan: Pick<GradingPlan, 'study' | 'stops'>
  readonly job: Job
  /** The hand-in is missing for `quorate grade`, which cannot go on after an interruption. */
  readonly handIn?: HandIn | undefined
  /** This callback runs as soon as the hand-in would keep its start after an interruption. */
  readonly onBegun?: () => void
  /** This callback runs before a workspace is restored, or examined as it is. */
  readonly onStop?: (stop: Stop) => void
  readonly examine: (testbed: Testbed, stop: Stop, saved?: SavedForGrade) => Promise<Examined>
  /** This callback runs before the last restore, so that a failed restore cannot lose the result. */
  readonly finish: (results: readonly ExaminedStop[]) => Promise<T>
  /** This callback gets an error of the rollback, which does not change the result of the work. */
  readonly onRollbackError: (error: QuorateError) => void
}

/** Tells whether a grade saves the controllers. Only then does a new hand-in replace an interrupted hand-in. */
export const savesState = (stops: readonly Stop[], open: string): boolean =>
  stops.some(({ study, labs }) => study.workspace.id !== open || labs.some(({ checks }) => checks.some(isExperiment)))

const deleteInterrupted = async (testbed: Testbed, job: Job): Promise<Testbed> => {
  const ofHandIn = (snapshots: readonly SavedSnapshot[]) => snapshots.filter(({ name }) => name === handInPoint)
  const manifest = testbed.manifest.parked.reduce<TestbedManifest>(
    (smaller, { id, snapshots }) => dropSnapshots(smaller, id, ofHandIn(snapshots)),
    testbed.manifest
  )
  const cleared = manifest.dropped?.length
    ? await deleteDroppedSnapshots(await saveManifest(testbed, manifest))
    : testbed
  return deleteSnapshots(cleared, ofHandIn(manifest.snapshots), job)
}

/** @throws call error `workspace-gone` for an exam whose workspace was deleted */
const findPresentState = (manifest: TestbedManifest, { study: { workspace } }: Stop): GradedState => {
  const point = findReturnPoint(findWorkspaceSnapshots(manifest, workspace.id))
  if (point === undefined) throw callError('workspace-gone', { name: workspace.name })
  return { workspace: workspace.id, key: point.key }
}

/** The state of a workspace may have changed since the plan: by a check, by a solution, or by a restore. */
export const rereadStop = async (home: Home, stop: Stop): Promise<Stop> => ({
  ...stop,
  study: await openStudy(home, stop.study.course.folder, stop.study.workspace.id)
})

/** @param first the testbed with the return point of the open workspace */
const visitStops = async <T>(first: Testbed, { plan, job, handIn, onStop, examine, finish }: Tour<T>): Promise<T> => {
  const {
    home,
    manifest: { workspace: start }
  } = first
  const states = handIn?.graded ?? plan.stops.map((stop) => findPresentState(first.manifest, stop))
  const store = handIn && (await createResultStore(home, plan.study.course, handIn, states))
  const results: ExaminedStop[] = []
  for (const stop of plan.stops) {
    const state = states.find(({ workspace }) => workspace === stop.study.workspace.id)
    // A workspace that was begun after the start of a resumed hand-in does not belong to that hand-in.
    if (state === undefined) continue
    const { workspace, key, results: known } = state
    const visit = async (): Promise<Examined> => {
      onStop?.(stop)
      const testbed = await moveToWorkspace(await reloadManifest(first), workspace, start)
      const snapshot = testbed.manifest.snapshots.findLast((other) => other.key === key)
      if (snapshot === undefined) throw callError('nothing-to-resume', {})
      let hasLostServices = false
      const restore = async (present: Testbed): Promise<Testbed> => {
        const restored = await restoreSnapshot(await reloadManifest(present), snapshot, job)
        hasLostServices = restored.missingServices.length > 0
        return restored.testbed
      }
      const isPresent = workspace === start && handIn?.graded === undefined
      const storeResults = store && ((sofar: ResultsSoFar) => store(workspace, sofar))
      const examined = await examine(isPresent ? testbed : await restore(testbed), stop, {
        restore,
        running: isPresent ? { hasLostServices: () => hasLostServices } : undefined,
        results: known,
        storeResults
      })
      await noteExamined(home, { ...(await rereadStop(home, stop)), ...examined, savedAt: handIn?.savedAt })
      await store?.(workspace, { examined })
      return examined
    }
    results.push({ ...stop, ...(known?.examined ?? (await visit())) })
  }
  return finish(results)
}

/** Examines each workspace of a plan, and then restores the present state, also after an interruption. */
export const tourWorkspaces = async <T>(open: Testbed, tour: Tour<T>): Promise<T> => {
  const {
    home,
    manifest: { workspace }
  } = open
  const {
    plan: { stops },
    job,
    handIn,
    onRollbackError
  } = tour
  const isResumed = handIn?.graded !== undefined || handIn?.savedAt !== undefined
  const [only] = stops
  if (only && !isResumed && !savesState(stops, workspace)) {
    const examined = await tour.examine(open, only)
    await noteExamined(home, { ...(await rereadStop(home, only)), ...examined })
    return tour.finish([{ ...only, ...examined }])
  }
  const begun = handIn && { announcedAt: new Date().toISOString(), ...handIn }
  const work = async (saved: Testbed): Promise<T> => {
    try {
      const result = await visitStops(saved, { ...tour, handIn: begun })
      if (begun) await removeFile(home.handIn)
      return result
    } catch (error) {
      if (begun) await writeHandIn(home, { ...begun, ...(await readHandIn(home)), hasStopped: true })
      throw error
    }
  }
  await using _lock = await acquireLock(home.gradeLock, 'grade')
  const savesAnew = begun !== undefined && begun.graded === undefined
  if (savesAnew) await writeHandIn(home, begun)
  if (begun) tour.onBegun?.()
  const testbed = savesAnew ? await deleteInterrupted(open, job) : open
  // A workspace that is not graded may be left in any state.
  const isGraded = stops.some(({ study }) => study.workspace.id === workspace)
  const result = await withRollback(
    testbed,
    job,
    work,
    onRollbackError,
    isGraded ? undefined : () => saveLeftPoint(testbed, job)
  )
  // If the rollback has failed, the next hand-in deletes these snapshots.
  if (begun?.graded && (await readPending(home)) === undefined)
    await deleteInterrupted(await reloadManifest(open), job).catch((error: unknown) =>
      onRollbackError(toQuorateError(error, home.folder))
    )
  return result
}
