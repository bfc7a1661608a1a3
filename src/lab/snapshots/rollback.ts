import { explained, type QuorateError } from '../../common/errors.ts'
import type { Job } from '../../common/job.ts'
import { forgetEarlier } from '../store/earlier.ts'
import { removeFile } from '../store/files.ts'
import { readHandIn } from '../store/hand-in.ts'
import { appendJournal } from '../store/journal.ts'
import { type OpenLab, reread, withRecord } from '../store/open-lab.ts'
import { readPending } from '../store/pending.ts'
import { findSnapshotsOf, type LabRecord, type SnapshotRecord, writeRecord } from '../store/record.ts'
import { withOpenWorkspace } from './parking.ts'
import { findReturnPoint, gradePoint, handInPoint, leftPoint } from './snapshot-names.ts'
import {
  deleteDropped,
  deleteSnapshot,
  type RestoreResult,
  requireAllServices,
  restoreSnapshot,
  resumeRestore,
  saveSnapshot
} from './snapshots.ts'
import { isFailedBoot } from './waits.ts'

/**
 * What a command does with the present state of the machines: it relies on it, it lets the learner look inside and repair it,
 * it asks whether to replace it, or it is about to replace it.
 */
export type StateIntent = 'keep' | 'repair' | 'ask' | 'replace'

/** Whether the controllers have yet to go back to the learner's work: a grade, a drill or a switch was killed, or still runs. */
export const isRollbackDue = ({ snapshots, returnTo }: LabRecord): boolean =>
  returnTo !== undefined || findReturnPoint(snapshots) !== undefined

/**
 * Makes another workspace the open one in the record. The caller restores one of its snapshots next.
 * @param returnTo for a visit: the workspace that the learner has to get back
 */
export const moveToWorkspace = async (lab: OpenLab, id: string, returnTo?: string): Promise<OpenLab> => {
  const { home, record } = lab
  const point = findReturnPoint(record.snapshots)
  // A hand-in may have restored an older snapshot here, but the workspace stands for its return point.
  if (point && record.workspace !== id) await appendJournal(home, { event: 'snapshot-restored', name: point.name })
  const moved = withOpenWorkspace(record, id, returnTo)
  if (findSnapshotsOf(moved, record.workspace) === undefined) await forgetEarlier(home, record.workspace)
  return withRecord(lab, moved)
}

const keepForHandIn = async ({ home, record }: OpenLab, { name }: SnapshotRecord): Promise<void> => {
  await appendJournal(home, { event: 'snapshot-saved', name: handInPoint })
  const snapshots = record.snapshots.map((saved) => (saved.name === name ? { ...saved, name: handInPoint } : saved))
  await writeRecord(home, { ...record, snapshots })
  await appendJournal(home, { event: 'snapshot-deleted', name })
}

/** Deletes the snapshot, unless an interrupted hand-in can go on from it. */
const releaseSnapshot = async (lab: OpenLab, snapshot: SnapshotRecord, job: Job): Promise<void> => {
  const isNeeded = (await readHandIn(lab.home))?.graded?.some(({ key }) => key === snapshot.key)
  if (isNeeded && !lab.record.snapshots.some(({ name }) => name === handInPoint)) await keepForHandIn(lab, snapshot)
  else await deleteSnapshot(lab, snapshot, job)
  await deleteDropped(await reread(lab))
}

const restoreOnce = async (lab: OpenLab, snapshot: SnapshotRecord, job: Job): Promise<RestoreResult> => {
  const pending = await readPending(lab.home)
  const restored = await (pending?.action === 'restore'
    ? resumeRestore(lab, snapshot, pending, job)
    : restoreSnapshot(lab, snapshot, job))
  await releaseSnapshot(restored.lab, snapshot, job)
  return restored
}

/** Rolls the controllers back if that is due. With the intent `replace`, it only does so to bring back a workspace that was left. */
export const rollBack = async (visited: OpenLab, intent: StateIntent, job: Job): Promise<void> => {
  const { returnTo } = visited.record
  const lab = returnTo === undefined ? visited : await moveToWorkspace(visited, returnTo)
  const snapshot = findReturnPoint(lab.record.snapshots)
  if (snapshot === undefined) return
  // This ends the client of a drill.
  await removeFile(lab.home.drill)
  if (intent === 'replace' && snapshot.name !== leftPoint && returnTo === undefined) {
    await releaseSnapshot(lab, snapshot, job)
    return
  }
  try {
    const restored = await restoreOnce(lab, snapshot, job)
    if (intent === 'keep') requireAllServices(restored)
  } catch (error) {
    // The learner has left the workspace in a state that does not boot. Its disks are back, and no further try would help.
    if (snapshot.name === leftPoint && isFailedBoot(error)) await releaseSnapshot(await reread(lab), snapshot, job)
    // The rollback that the learner asks for is the way out of a state that does not boot.
    if (intent !== 'ask' || !isFailedBoot(error)) throw error
  }
}

/**
 * Saves the state of the controllers, does some work on them, and restores the state, also when the work fails or is
 * interrupted. If the program is killed, the next command that opens the lab restores the state.
 * @param onTrouble gets the error of the rollback, which takes nothing from the result of the work
 * @param save saves a return point
 */
export const withRollback = async <T>(
  lab: OpenLab,
  job: Job,
  work: (lab: OpenLab) => Promise<T>,
  onTrouble: (error: QuorateError) => void,
  save = async (): Promise<OpenLab> => ({ ...lab, record: await saveSnapshot(lab, gradePoint, job) })
): Promise<T> => {
  const saved = await save()
  try {
    return await work(saved)
  } finally {
    await rollBack(await reread(saved), 'keep', { ...job, signal: new AbortController().signal }).catch(
      (error: unknown) => onTrouble(explained(error, lab.home.folder))
    )
  }
}
