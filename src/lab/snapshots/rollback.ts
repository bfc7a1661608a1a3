import type { Job } from '../../job.ts'
import { removeFile } from '../store/files.ts'
import type { OpenLab } from '../store/open-lab.ts'
import type { LabRecord, SnapshotRecord } from '../store/record.ts'
import type { StateIntent } from './recover.ts'
import { deleteSnapshot, requireAllServices, restoreSnapshot, saveSnapshot } from './snapshots.ts'

/** The names of the snapshots to which the controllers are rolled back. They exist only until then. */
const gradePoint = 'grade/before'
export const drillPoint = 'drill/before'
export const examPoint = 'exam/before'

const findRollbackPoint = (record: LabRecord): SnapshotRecord | undefined =>
  record.snapshots.find(({ name }) => [gradePoint, drillPoint, examPoint].includes(name))

/** Whether a grade, a drill or an exam has yet to roll the controllers back: it was killed, or still runs. */
export const isRollbackDue = (record: LabRecord): boolean => findRollbackPoint(record) !== undefined

/** Restores and deletes the snapshot. With the intent `replace`, it only deletes it. */
export const rollBack = async (lab: OpenLab, intent: StateIntent, job: Job): Promise<void> => {
  const snapshot = findRollbackPoint(lab.record)
  if (snapshot === undefined) return
  // This ends the client of a drill.
  await removeFile(lab.home.drill)
  const restored = intent === 'replace' ? { lab, missingServices: [] } : await restoreSnapshot(lab, snapshot, job)
  // Deleted before the error about missing services, which would come again after another restore.
  await deleteSnapshot(restored.lab, snapshot, job)
  requireAllServices(restored)
}

/**
 * Saves the state of the controllers, does some work on them, and restores the state, also when the work fails or is
 * interrupted. If the program is killed, the next command that opens the lab restores the state.
 */
export const withRollback = async <T>(lab: OpenLab, job: Job, work: (lab: OpenLab) => Promise<T>): Promise<T> => {
  const saved = { ...lab, record: await saveSnapshot(lab, gradePoint, job) }
  try {
    return await work(saved)
  } finally {
    await rollBack(saved, 'keep', { ...job, signal: new AbortController().signal })
  }
}
