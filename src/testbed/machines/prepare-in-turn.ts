import type { Job } from '../../base/job.ts'
import type { Release } from '../../base/release.ts'
import type { Engine } from '../../engines/engine.ts'
import { tryMachineLock, waitForMachineLock } from '../../progress/store/machine-lock.ts'

/**
 * All testbeds on this machine share the image and the template, so only one Quorate at a time makes them. The other
 * processes wait, unless the image that they need is there.
 */
export const prepareInTurn = async (
  engine: Pick<Engine, 'isPrepared' | 'prepare'>,
  release: Release,
  job: Job,
  purpose = 'prepare'
): Promise<void> => {
  let lock = await tryMachineLock(purpose)
  if (lock === undefined) {
    if (await engine.isPrepared(release)) return
    job.report({ step: 'wait-for-image' })
    lock = await waitForMachineLock(purpose, job.signal)
  }
  await using _lock = lock
  await engine.prepare(release, job)
}
