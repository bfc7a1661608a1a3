// Puts another workspace on the controllers. After a kill at any step, the next command finds one of the two whole.

import { callError, environmentError } from '../../common/errors.ts'
import type { Job } from '../../common/job.ts'
import { noteOwner } from '../machines/lost.ts'
import { requireManifest, type TestbedContext, withTestbed } from '../machines/session.ts'
import { dropParkedMemory } from '../snapshots/parked-memory.ts'
import { dropWorkspace, findLastHomework } from '../snapshots/parking.ts'
import { moveToWorkspace, rollBack } from '../snapshots/rollback.ts'
import { nameWorkspace } from '../snapshots/room.ts'
import { findReturnPoint } from '../snapshots/snapshot-names.ts'
import { deleteDroppedSnapshots, saveSnapshot } from '../snapshots/snapshots.ts'
import { saveLeftPoint } from '../snapshots/undo-points.ts'
import { runningAttempt } from '../store/attempts.ts'
import { findChallengeRun } from '../store/challenges.ts'
import { readAllLines } from '../store/journal.ts'
import { type SavedSnapshot, writeManifest } from '../store/manifest.ts'
import { forgetPassedSetups } from '../store/passed-setups.ts'
import { reloadManifest, saveManifest, type Testbed } from '../store/testbed.ts'
import { courseWorkspace } from '../store/workspace-id.ts'

/** Whether the open workspace is saved before the controllers get another one. A passed challenge needs no controllers. */
export type Leaving = 'save' | 'give-up'

const leave = async (open: Testbed, how: Leaving, job: Job): Promise<Testbed> => {
  // A failure of these services must not leave the controllers frozen behind the snapshot.
  await open.startHostServices?.()
  const isFinished = findChallengeRun(await readAllLines(open.home), open.manifest.workspace)?.passedAt !== undefined
  return how === 'give-up' || isFinished ? open : saveLeftPoint(open, job)
}

const moveFrom = async (left: Testbed, id: string, job: Job, returnTo?: string): Promise<Testbed> => {
  const moved = await moveToWorkspace(left, id, returnTo)
  await dropParkedMemory(moved, left.manifest.workspace, job)
  return moved
}

/** Restores a parked workspace in the state in which the learner has left it. */
export const resumeWorkspace = async (open: Testbed, id: string, job: Job, how: Leaving = 'save'): Promise<void> =>
  rollBack(await moveFrom(await leave(open, how, job), id, job), 'keep', job)

interface NewWorkspace {
  readonly id: string
  /** The name of its first snapshot. */
  readonly start: Pick<SavedSnapshot, 'name' | 'lab'>
  readonly leaving?: Leaving
  /** Brings the controllers from any state to the start. */
  readonly prepare: (open: Testbed) => Promise<Testbed>
  /** The last step before the workspace is the learner's. */
  readonly enter: (open: Testbed) => Promise<void>
}

/** Builds a workspace, and opens it. Until that is done, the next command goes back to the workspace that was left. */
export const createWorkspace = async (
  before: Testbed,
  { id, start, leaving = 'save', prepare, enter }: NewWorkspace,
  job: Job
): Promise<void> => {
  const left = await leave(before, leaving, job)
  const isSaved = findReturnPoint(left.manifest.snapshots) !== undefined
  const returnTo = isSaved ? left.manifest.workspace : findLastHomework(left.manifest)
  // A reopened exam is built anew.
  const cleared = { ...left, manifest: dropWorkspace(left.manifest, id) }
  await forgetPassedSetups(before.home, id)
  const prepared = await deleteDroppedSnapshots(await prepare(await moveFrom(cleared, id, job, returnTo)))
  const { name, lab } = start
  await enter({ ...prepared, manifest: await saveSnapshot(prepared, name, job, { lab }) })
  const entered = await reloadManifest(prepared)
  await writeManifest(before.home, { ...entered.manifest, returnTo: undefined })
}

/** The id of a workspace that the learner may delete, by its name. @throws call error `workspace-unknown` */
export const requireParkedWorkspace = async (context: TestbedContext, name: string): Promise<string> => {
  const [{ parked }, lines] = await Promise.all([requireManifest(context), readAllLines(context.home)])
  const ids = runningAttempt(lines) ? [] : parked.flatMap(({ id }) => (id === courseWorkspace ? [] : id))
  const found = ids.find((id) => nameWorkspace(id, lines) === name)
  if (found !== undefined) return found
  throw callError('workspace-unknown', { name: name.slice(0, 80), known: ids.map((id) => nameWorkspace(id, lines)) })
}

/** Deletes a parked workspace with all its snapshots. */
export const deleteWorkspace = async (open: Testbed, id: string): Promise<Testbed> => {
  // Another command may have opened it while the question stood.
  if (id === open.manifest.workspace) throw environmentError('workspace-changed', {})
  await forgetPassedSetups(open.home, id)
  return deleteDroppedSnapshots(await saveManifest(open, dropWorkspace(open.manifest, id)))
}

/** Holds the lock of the lab during a switch. The engine is told afterwards, so that an adopted lab has its workspaces. */
export const withSwitch = <T>(context: TestbedContext, job: Job, work: (open: Testbed) => Promise<T>): Promise<T> =>
  withTestbed(context, 'to-switch', job, async (open) => {
    try {
      return await work(open)
    } finally {
      await noteOwner(context)
    }
  })
