import type { Job } from '../../common/job.ts'
import { scanWork } from '../checking/scan.ts'
import { type LabContext, withLab } from '../machines/session.ts'
import { findSnapshot, type SnapshotAct } from '../snapshots/snapshot-names.ts'
import { deleteSnapshot, saveSnapshot } from '../snapshots/snapshots.ts'

/** Saves or deletes a snapshot of the learner's. */
export const actOnSnapshot = (
  context: LabContext,
  { kind, name }: SnapshotAct<'save' | 'delete'>,
  job: Job
): Promise<void> =>
  withLab(context, 'exclusively', job, async (lab) => {
    if (kind === 'delete') await deleteSnapshot(lab, findSnapshot(lab.record, name), job)
    else await saveSnapshot(lab, name, job, { holds: (await scanWork(lab, context.courseFolder)).holds })
  })
