import { type QuorateError, toQuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { appendJournal } from '../../progress/journal/journal.ts'
import { findReturnPoint, gradePoint, handInPoint, leftPoint } from '../../progress/snapshots/snapshot-names.ts'
import { removeFile } from '../../progress/store/files.ts'
import { readHandIn } from '../../progress/store/hand-in.ts'
import {
  findWorkspaceSnapshots,
  type SavedSnapshot,
  type TestbedManifest,
  writeManifest
} from '../../progress/store/manifest.ts'
import { forgetPassedSetups } from '../../progress/store/passed-setups.ts'
import { readPending } from '../../progress/store/pending.ts'
import { reloadManifest, saveManifest, type Testbed } from '../../progress/store/testbed.ts'
import { setOpenWorkspace } from './parking.ts'
import {
  deleteDroppedSnapshots,
  deleteSnapshot,
  type RestoreResult,
  requireAllServices,
  restoreSnapshot,
  resumeRestore,
  saveSnapshot
} from './snapshots.ts'
import { isFailedBoot } from './waits.ts'

/**
 * The intent says what a command does with the present state of the machines. The command relies on the state (`keep`),
 * lets the learner repair it (`repair`), asks whether to replace it (`ask`), or replaces it (`replace`).
 */
export type StateIntent = 'keep' | 'repair' | 'ask' | 'replace'

/** Tells whether the learner's work has yet to be restored: a grade, a drill or a switch was killed, or still runs. */
export const isRollbackDue = ({ snapshots, returnTo }: TestbedManifest): boolean =>
  returnTo !== undefined || findReturnPoint(snapshots) !== undefined

/**
 * Opens another workspace in the manifest. The caller restores one of its snapshots next.
 * @param returnTo the workspace that the learner has to get back after a visit
 */
export const moveToWorkspace = async (testbed: Testbed, id: string, returnTo?: string): Promise<Testbed> => {
  const { home, manifest } = testbed
  const point = findReturnPoint(manifest.snapshots)
  // A hand-in may have restored an older snapshot here, but the workspace stands for its return point.
  if (point && manifest.workspace !== id) await appendJournal(home, { event: 'snapshot-restored', name: point.name })
  const moved = setOpenWorkspace(manifest, id, returnTo)
  if (findWorkspaceSnapshots(moved, manifest.workspace) === undefined)
    await forgetPassedSetups(home, manifest.workspace)
  return saveManifest(testbed, moved)
}

const keepForHandIn = async ({ home, manifest }: Testbed, { name }: SavedSnapshot): Promise<void> => {
  await appendJournal(home, { event: 'snapshot-saved', name: handInPoint })
  const snapshots = manifest.snapshots.map((saved) => (saved.name === name ? { ...saved, name: handInPoint } : saved))
  await writeManifest(home, { ...manifest, snapshots })
  await appendJournal(home, { event: 'snapshot-deleted', name })
}

/** Deletes the snapshot, unless an interrupted hand-in can go on from it. */
const releaseSnapshot = async (testbed: Testbed, snapshot: SavedSnapshot, job: Job): Promise<void> => {
  const isNeeded = (await readHandIn(testbed.home))?.graded?.some(({ key }) => key === snapshot.key)
  if (isNeeded && !testbed.manifest.snapshots.some(({ name }) => name === handInPoint))
    await keepForHandIn(testbed, snapshot)
  else await deleteSnapshot(testbed, snapshot, job)
  await deleteDroppedSnapshots(await reloadManifest(testbed))
}

const restoreOnce = async (testbed: Testbed, snapshot: SavedSnapshot, job: Job): Promise<RestoreResult> => {
  const pending = await readPending(testbed.home)
  // The learner may already work on the controllers. A second restore would erase that work.
  const release = (restored: Testbed): Promise<void> => releaseSnapshot(restored, snapshot, job)
  return pending?.action === 'restore'
    ? resumeRestore(testbed, snapshot, pending, job, release)
    : restoreSnapshot(testbed, snapshot, job, release)
}

/** Rolls the controllers back if that is due. With the intent `replace`, only a workspace that was left is restored. */
export const restoreReturnPoint = async (visited: Testbed, intent: StateIntent, job: Job): Promise<void> => {
  const { returnTo } = visited.manifest
  const testbed = returnTo === undefined ? visited : await moveToWorkspace(visited, returnTo)
  const snapshot = findReturnPoint(testbed.manifest.snapshots)
  if (snapshot === undefined) return
  // Removing the file ends the client of a drill.
  await removeFile(testbed.home.drill)
  if (intent === 'replace' && snapshot.name !== leftPoint && returnTo === undefined) {
    await releaseSnapshot(testbed, snapshot, job)
    return
  }
  try {
    const restored = await restoreOnce(testbed, snapshot, job)
    if (intent === 'keep') requireAllServices(restored)
  } catch (error) {
    // The learner has left the workspace in a state that does not boot. The disks are back, and no retry would help.
    if (snapshot.name === leftPoint && isFailedBoot(error))
      await releaseSnapshot(await reloadManifest(testbed), snapshot, job)
    // The rollback that the learner asks for is the way out of a state that does not boot.
    if (intent !== 'ask' || !isFailedBoot(error)) throw error
  }
}

/**
 * Saves the state of the controllers, does some work on them, and restores the state, also when the work fails or is
 * interrupted. If the program is killed, the next command that opens the testbed restores the state.
 * @param onTrouble gets the error of the rollback, which does not change the result of the work
 * @param save saves a return point
 */
export const withRollback = async <T>(
  testbed: Testbed,
  job: Job,
  work: (testbed: Testbed) => Promise<T>,
  onTrouble: (error: QuorateError) => void,
  save = async (): Promise<Testbed> => ({ ...testbed, manifest: await saveSnapshot(testbed, gradePoint, job) })
): Promise<T> => {
  const saved = await save()
  try {
    return await work(saved)
  } finally {
    await restoreReturnPoint(await reloadManifest(saved), 'keep', {
      ...job,
      signal: new AbortController().signal
    }).catch((error: unknown) => onTrouble(toQuorateError(error, testbed.home.folder)))
  }
}
