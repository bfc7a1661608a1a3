import type { Job } from '../../base/job.ts'
import { findSnapshot, type SnapshotAct } from '../../progress/snapshots/snapshot-names.ts'
import { scanWork } from '../checking/scan.ts'
import { type TestbedContext, withTestbed } from '../machines/session.ts'
import { deleteSnapshot, saveSnapshot } from '../snapshots/snapshots.ts'

/** Saves or deletes a snapshot of the learner's. */
export const actOnSnapshot = (
  context: TestbedContext,
  { kind, name }: SnapshotAct<'save' | 'delete'>,
  job: Job
): Promise<void> =>
  withTestbed(context, 'exclusively', job, async (testbed) => {
    if (kind === 'delete') await deleteSnapshot(testbed, findSnapshot(testbed.manifest, name), job)
    else await saveSnapshot(testbed, name, job, { holds: (await scanWork(testbed, context.courseFolder)).holds })
  })
