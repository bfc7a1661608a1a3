// This module switches workspaces. After a kill at any step, the next command finds one of the two workspaces intact.

import { callError, environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { findRunningAttempt } from '../../progress/journal/attempts.ts'
import { findChallengeRun } from '../../progress/journal/challenges.ts'
import { readAllLines } from '../../progress/journal/journal.ts'
import { findReturnPoint } from '../../progress/snapshots/snapshot-names.ts'
import { type SavedSnapshot, writeManifest } from '../../progress/store/manifest.ts'
import { forgetPassedSetups } from '../../progress/store/passed-setups.ts'
import { announceSettling } from '../../progress/store/settling.ts'
import { reloadManifest, saveManifest, type Testbed } from '../../progress/store/testbed.ts'
import { courseWorkspace } from '../../progress/store/workspace-id.ts'
import { noteOwner } from '../machines/lost.ts'
import { requireManifest } from '../machines/require-manifest.ts'
import { type TestbedContext, withTestbed } from '../machines/session.ts'
import { dropParkedMemory } from '../snapshots/parked-memory.ts'
import { dropWorkspace, findLastHomework } from '../snapshots/parking.ts'
import { moveToWorkspace, restoreReturnPoint } from '../snapshots/rollback.ts'
import { nameWorkspace } from '../snapshots/room.ts'
import { deleteDroppedSnapshots, saveSnapshot } from '../snapshots/snapshots.ts'
import { saveLeftPoint } from '../snapshots/undo-points.ts'

/** A switch saves the open workspace or gives it up. A passed challenge needs no controllers, and is never saved. */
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
  restoreReturnPoint(
    await moveFrom(await leave(open, how, job), id, job),
    'keep',
    await announceSettling(open.home, job)
  )

interface NewWorkspace {
  readonly id: string
  /** The first snapshot of the workspace gets this name. */
  readonly start: Pick<SavedSnapshot, 'name' | 'lab'>
  readonly leaving?: Leaving
  /** Brings the controllers from any state to the start. */
  readonly prepare: (open: Testbed) => Promise<Testbed>
  /** Takes the last step before the learner gets the workspace. */
  readonly enter: (open: Testbed) => Promise<void>
}

/** Builds and opens a workspace. After an interruption, the next command returns to the previous workspace. */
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

/** Finds the id of a workspace that the learner may delete. @throws call error `workspace-unknown` */
export const requireParkedWorkspace = async (context: TestbedContext, name: string): Promise<string> => {
  const [{ parked }, lines] = await Promise.all([requireManifest(context), readAllLines(context.home)])
  const ids = findRunningAttempt(lines) ? [] : parked.flatMap(({ id }) => (id === courseWorkspace ? [] : id))
  const found = ids.find((id) => nameWorkspace(id, lines) === name)
  if (found !== undefined) return found
  throw callError('workspace-unknown', { name: name.slice(0, 80), known: ids.map((id) => nameWorkspace(id, lines)) })
}

/** Deletes a parked workspace with all its snapshots. */
export const deleteWorkspace = async (open: Testbed, id: string): Promise<Testbed> => {
  // Another command may have opened the workspace while the learner was asked to confirm.
  if (id === open.manifest.workspace) throw environmentError('workspace-changed', {})
  await forgetPassedSetups(open.home, id)
  return deleteDroppedSnapshots(await saveManifest(open, dropWorkspace(open.manifest, id)))
}

/** Locks the testbed for a switch. The engine is told afterwards, so that an adopted testbed has its workspaces. */
export const withSwitch = <T>(context: TestbedContext, job: Job, work: (open: Testbed) => Promise<T>): Promise<T> =>
  withTestbed(context, 'to-switch', job, async (open) => {
    try {
      return await work(open)
    } finally {
      await noteOwner(context)
    }
  })
