import { QuorateError } from '../../base/errors.ts'
import { acquireAutomaticLock } from '../../progress/store/lock.ts'
import { readManifest } from '../../progress/store/manifest.ts'
import { readPending } from '../../progress/store/pending.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { isRollbackDue } from '../snapshots/rollback.ts'

/**
 * Takes the testbed's lock for a snapshot that nobody has asked for, so a busy testbed or a full disk is no error.
 * @returns whether the saving has succeeded
 */
export const trySaving = async (
  open: Testbed,
  command: string,
  save: (locked: Testbed) => Promise<void>
): Promise<boolean> => {
  try {
    await using _lock = await acquireAutomaticLock(open.home.lock, command)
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
  }
}
