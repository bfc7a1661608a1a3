// A snapshot of virtual machines holds their memory, which is larger than their disks. A parked workspace drops it.

import { waitForAll } from '../../base/all-of.ts'
import { Interrupted } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { nodeNames } from '../../base/topology.ts'
import { findPristine, findReturnPoint } from '../../progress/snapshots/snapshot-names.ts'
import { findWorkspaceSnapshots, type TestbedManifest } from '../../progress/store/manifest.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { isRollbackDue } from './rollback.ts'
import { hasRoomForSnapshot } from './snapshots.ts'

/**
 * Lists the keys of the parked snapshots, except the snapshots that will be restored soon: the start of each new
 * workspace, and the state of the workspace that the learner has just left.
 */
const listIdleKeys = (manifest: TestbedManifest, left: string): readonly string[] => {
  const needed = [
    ...manifest.snapshots,
    findPristine(manifest),
    findReturnPoint(findWorkspaceSnapshots(manifest, left))
  ]
  const parked = new Set(manifest.parked.flatMap(({ snapshots }) => snapshots.map(({ key }) => key)))
  return [...parked].filter((key) => !needed.some((snapshot) => snapshot?.key === key))
}

/** Runs during a switch, as the controllers' present state may be lost. libvirt needs room for one more snapshot. */
export const dropParkedMemory = async (testbed: Testbed, left: string, job: Job): Promise<void> => {
  const { dropMemory } = testbed.controllers.snapshots
  if (dropMemory === undefined || !isRollbackDue(testbed.manifest) || !(await hasRoomForSnapshot(testbed))) return
  const keys = listIdleKeys(testbed.manifest, left)
  for (const [index, key] of keys.entries()) {
    if (job.signal.aborted) throw new Interrupted()
    job.report({ step: 'drop-memory', done: index / keys.length })
    await waitForAll(nodeNames.map((node) => dropMemory(node, key)))
  }
}
