// A snapshot of virtual machines holds their memory, which takes more space than their disks. A parked workspace does without.

import { Interrupted } from '../../common/errors.ts'
import type { Job } from '../../common/job.ts'
import { nodeNames } from '../../common/topology.ts'
import { allOf } from '../../runtime/all-of.ts'
import type { OpenLab } from '../store/open-lab.ts'
import { findSnapshotsOf, type LabRecord } from '../store/record.ts'
import { isRollbackDue } from './rollback.ts'
import { findPristine, findReturnPoint } from './snapshot-names.ts'
import { hasRoomForSnapshot } from './snapshots.ts'

/**
 * The keys of the parked snapshots, except those that will be restored soon: the start of each new workspace, and the state of the
 * workspace that the learner has just left.
 */
const listIdleKeys = (record: LabRecord, left: string): readonly string[] => {
  const needed = [...record.snapshots, findPristine(record), findReturnPoint(findSnapshotsOf(record, left))]
  const parked = new Set(record.parked.flatMap(({ snapshots }) => snapshots.map(({ key }) => key)))
  return [...parked].filter((key) => !needed.some((snapshot) => snapshot?.key === key))
}

/** Runs during a switch, because the present state of the controllers may be lost. libvirt needs room for one more snapshot. */
export const dropParkedMemory = async (lab: OpenLab, left: string, job: Job): Promise<void> => {
  const { dropMemory } = lab.controllers.snapshots
  if (dropMemory === undefined || !isRollbackDue(lab.record) || !(await hasRoomForSnapshot(lab))) return
  const keys = listIdleKeys(lab.record, left)
  for (const [index, key] of keys.entries()) {
    if (job.signal.aborted) throw new Interrupted()
    job.report({ step: 'drop-memory', done: index / keys.length })
    await allOf(nodeNames.map((node) => dropMemory(node, key)))
  }
}
