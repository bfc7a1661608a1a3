import { QuorateError } from '../../common/errors.ts'
import { isRollbackDue } from '../snapshots/rollback.ts'
import { acquireAutomaticLock, type Lock } from '../store/lock.ts'
import { readManifest } from '../store/manifest.ts'
import { readPending } from '../store/pending.ts'
import type { Testbed } from '../store/testbed.ts'

/**
 * Takes the testbed's lock for a snapshot that nobody has asked for, so a busy testbed or a full disk is no error.
 * @returns whether the saving has succeeded
 */
export const trySaving = async (
  open: Testbed,
  command: string,
  save: (locked: Testbed) => Promise<void>
): Promise<boolean> => {
  let lock: Lock | undefined
  try {
    lock = await acquireAutomaticLock(open.home.lock, command)
    const manifest = (await readManifest(open.home)) ?? open.manifest
    // If another command was interrupted, or a drill runs, this state is not the learner's.
    if (
      manifest.workspace !== open.manifest.workspace ||
      isRollbackDue(manifest) ||
      (await readPending(open.home)) !== undefined
    )
      return false
    await save({ ...open, manifest })
    return true
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error
    return false
  } finally {
    await lock?.release()
  }
}
