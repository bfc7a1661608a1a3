// Puts another workspace on the controllers. After a kill at any step, the next command finds one of the two whole.

import { callError, environmentError } from '../../common/errors.ts'
import type { Job } from '../../common/job.ts'
import { noteOwner } from '../machines/lost.ts'
import { type LabContext, requireRecord, withLab } from '../machines/session.ts'
import { dropParkedMemory } from '../snapshots/parked-memory.ts'
import { findLastHomework, withoutWorkspace } from '../snapshots/parking.ts'
import { moveToWorkspace, rollBack } from '../snapshots/rollback.ts'
import { nameWorkspace } from '../snapshots/room.ts'
import { findReturnPoint } from '../snapshots/snapshot-names.ts'
import { deleteDropped, saveSnapshot } from '../snapshots/snapshots.ts'
import { saveLeftPoint } from '../snapshots/undo-points.ts'
import { runningAttempt } from '../store/attempts.ts'
import { findChallengeRun } from '../store/challenges.ts'
import { forgetEarlier } from '../store/earlier.ts'
import { readAllLines } from '../store/journal.ts'
import { type OpenLab, reread, withRecord } from '../store/open-lab.ts'
import { type SnapshotRecord, writeRecord } from '../store/record.ts'
import { courseWorkspace } from '../store/workspace-id.ts'

/** Whether the open workspace is saved before the controllers get another one. A passed challenge needs no controllers. */
export type Leaving = 'save' | 'give-up'

const leave = async (open: OpenLab, how: Leaving, job: Job): Promise<OpenLab> => {
  // A failure of these services must not leave the controllers frozen behind the snapshot.
  await open.startHostServices?.()
  const isFinished = findChallengeRun(await readAllLines(open.home), open.record.workspace)?.passedAt !== undefined
  return how === 'give-up' || isFinished ? open : saveLeftPoint(open, job)
}

const moveFrom = async (left: OpenLab, id: string, job: Job, returnTo?: string): Promise<OpenLab> => {
  const moved = await moveToWorkspace(left, id, returnTo)
  await dropParkedMemory(moved, left.record.workspace, job)
  return moved
}

/** Restores a parked workspace in the state in which the learner has left it. */
export const resumeWorkspace = async (open: OpenLab, id: string, job: Job, how: Leaving = 'save'): Promise<void> =>
  rollBack(await moveFrom(await leave(open, how, job), id, job), 'keep', job)

interface NewWorkspace {
  readonly id: string
  /** The name of its first snapshot. */
  readonly start: Pick<SnapshotRecord, 'name' | 'lab'>
  readonly leaving?: Leaving
  /** Brings the controllers from any state to the start. */
  readonly prepare: (open: OpenLab) => Promise<OpenLab>
  /** The last step before the workspace is the learner's. */
  readonly enter: (open: OpenLab) => Promise<void>
}

/** Builds a workspace, and opens it. Until that is done, the next command goes back to the workspace that was left. */
export const createWorkspace = async (
  before: OpenLab,
  { id, start, leaving = 'save', prepare, enter }: NewWorkspace,
  job: Job
): Promise<void> => {
  const left = await leave(before, leaving, job)
  const isSaved = findReturnPoint(left.record.snapshots) !== undefined
  const returnTo = isSaved ? left.record.workspace : findLastHomework(left.record)
  // A reopened exam is built anew.
  const cleared = { ...left, record: withoutWorkspace(left.record, id) }
  await forgetEarlier(before.home, id)
  const prepared = await deleteDropped(await prepare(await moveFrom(cleared, id, job, returnTo)))
  const { name, lab } = start
  await enter({ ...prepared, record: await saveSnapshot(prepared, name, job, { lab }) })
  const entered = await reread(prepared)
  await writeRecord(before.home, { ...entered.record, returnTo: undefined })
}

/** The id of a workspace that the learner may delete, by its name. @throws call error `workspace-unknown` */
export const requireParkedWorkspace = async (context: LabContext, name: string): Promise<string> => {
  const [{ parked }, lines] = await Promise.all([requireRecord(context), readAllLines(context.home)])
  const ids = runningAttempt(lines) ? [] : parked.flatMap(({ id }) => (id === courseWorkspace ? [] : id))
  const found = ids.find((id) => nameWorkspace(id, lines) === name)
  if (found !== undefined) return found
  throw callError('workspace-unknown', { name: name.slice(0, 80), known: ids.map((id) => nameWorkspace(id, lines)) })
}

/** Deletes a parked workspace with all its snapshots. */
export const deleteWorkspace = async (open: OpenLab, id: string): Promise<OpenLab> => {
  // Another command may have opened it while the question stood.
  if (id === open.record.workspace) throw environmentError('workspace-changed', {})
  await forgetEarlier(open.home, id)
  return deleteDropped(await withRecord(open, withoutWorkspace(open.record, id)))
}

/** Holds the lock of the lab during a switch. The engine is told afterwards, so that an adopted lab has its workspaces. */
export const withSwitch = <T>(context: LabContext, job: Job, work: (open: OpenLab) => Promise<T>): Promise<T> =>
  withLab(context, 'to-switch', job, async (open) => {
    try {
      return await work(open)
    } finally {
      await noteOwner(context)
    }
  })
