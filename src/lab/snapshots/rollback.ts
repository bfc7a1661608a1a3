import { explained, type QuorateError } from '../../common/errors.ts'
import type { Job } from '../../common/job.ts'
import { examPoint } from '../store/attempts.ts'
import { removeFile } from '../store/files.ts'
import { readHandIn } from '../store/hand-in.ts'
import { appendJournal } from '../store/journal.ts'
import type { OpenLab } from '../store/open-lab.ts'
import { reread } from '../store/open-lab.ts'
import { readPending } from '../store/pending.ts'
import { type LabRecord, type SnapshotRecord, writeRecord } from '../store/record.ts'
import { gradePoint, handInPoint } from './snapshot-names.ts'
import {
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

/** The snapshot to which a drill rolls the controllers back. It exists only until then. */
export const drillPoint = 'drill/before'

const findRollbackPoint = (record: LabRecord): SnapshotRecord | undefined =>
  record.snapshots.find(({ name }) => [gradePoint, drillPoint, examPoint].includes(name))

/** Whether a grade, a drill or an exam has yet to roll the controllers back: it was killed, or still runs. */
export const isRollbackDue = (record: LabRecord): boolean => findRollbackPoint(record) !== undefined

const keepForHandIn = async ({ home, record }: OpenLab, { key, name }: SnapshotRecord): Promise<void> => {
  await appendJournal(home, { event: 'snapshot-saved', name: handInPoint })
  const snapshots = record.snapshots.map((saved) => (saved.key === key ? { ...saved, name: handInPoint } : saved))
  await writeRecord(home, { ...record, snapshots })
  await appendJournal(home, { event: 'snapshot-deleted', name })
}

/** Deletes the snapshot, unless an interrupted hand-in can go on from it. */
const releaseSnapshot = async (lab: OpenLab, snapshot: SnapshotRecord, job: Job): Promise<void> => {
  if ((await readHandIn(lab.home))?.saved?.key === snapshot.key) await keepForHandIn(lab, snapshot)
  else await deleteSnapshot(lab, snapshot, job)
}

const restoreOnce = async (lab: OpenLab, snapshot: SnapshotRecord, job: Job): Promise<RestoreResult> => {
  const pending = await readPending(lab.home)
  const restored = await (pending?.action === 'restore'
    ? resumeRestore(lab, snapshot, pending, job)
    : restoreSnapshot(lab, snapshot, job))
  await releaseSnapshot(restored.lab, snapshot, job)
  return restored
}

/** Rolls the controllers back if that is due. With the intent `replace`, it only does so to bring back the work from before an exam. */
export const rollBack = async (lab: OpenLab, intent: StateIntent, job: Job): Promise<void> => {
  const snapshot = findRollbackPoint(lab.record)
  if (snapshot === undefined) return
  // This ends the client of a drill.
  await removeFile(lab.home.drill)
  if (intent === 'replace' && snapshot.name !== examPoint) {
    await releaseSnapshot(lab, snapshot, job)
    return
  }
  try {
    const restored = await restoreOnce(lab, snapshot, job)
    if (intent === 'keep') requireAllServices(restored)
  } catch (error) {
    // The rollback that the learner asks for is the way out of a state that does not boot.
    if (intent !== 'ask' || !isFailedBoot(error)) throw error
  }
}

/**
 * Saves the state of the controllers, does some work on them, and restores the state, also when the work fails or is
 * interrupted. If the program is killed, the next command that opens the lab restores the state.
 * @param onTrouble gets the error of the rollback, which takes nothing from the result of the work
 */
export const withRollback = async <T>(
  lab: OpenLab,
  job: Job,
  work: (lab: OpenLab) => Promise<T>,
  onTrouble: (error: QuorateError) => void
): Promise<T> => {
  const saved = { ...lab, record: await saveSnapshot(lab, gradePoint, job) }
  try {
    return await work(saved)
  } finally {
    await rollBack(await reread(saved), 'keep', { ...job, signal: new AbortController().signal }).catch(
      (error: unknown) => onTrouble(explained(error, lab.home.folder))
    )
  }
}
