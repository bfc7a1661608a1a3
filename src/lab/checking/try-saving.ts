import { QuorateError } from '../../common/errors.ts'
import { isRollbackDue } from '../snapshots/rollback.ts'
import { acquireAutomatic, type Lock } from '../store/lock.ts'
import type { OpenLab } from '../store/open-lab.ts'
import { readPending } from '../store/pending.ts'
import { readRecord } from '../store/record.ts'

/**
 * Takes the lock of the lab for a snapshot that nobody has asked for. A busy lab or a full disk must not stop the learner then.
 * @returns whether it has succeeded
 */
export const trySaving = async (
  open: OpenLab,
  command: string,
  save: (locked: OpenLab) => Promise<void>
): Promise<boolean> => {
  let lock: Lock | undefined
  try {
    lock = await acquireAutomatic(open.home.lock, command)
    const record = (await readRecord(open.home)) ?? open.record
    // Another command was interrupted, or a drill runs: this state is not the learner's.
    if (
      record.workspace !== open.record.workspace ||
      isRollbackDue(record) ||
      (await readPending(open.home)) !== undefined
    )
      return false
    await save({ ...open, record })
    return true
  } catch (error) {
    if (!(error instanceof QuorateError)) throw error
    return false
  } finally {
    await lock?.release()
  }
}
