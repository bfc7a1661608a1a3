import { environmentError } from '../../errors.ts'
import type { Job } from '../../job.ts'
import { undo } from '../experiment/experiment.ts'
import { readLiveDrill } from '../store/drill.ts'
import { type OpenLab, slownessOf } from '../store/open-lab.ts'
import { clearPending, type Pending } from '../store/pending.ts'
import { finishRebuild } from './rebuild.ts'
import { isRollbackDue, rollBack, type StateIntent } from './rollback.ts'
import { recoverSnapshots } from './snapshots.ts'

/**
 * Finishes or undoes what an interrupted command has begun.
 * @throws environment error `experiment-not-undone`, only with the intent `keep`
 */
export const recover = async (
  lab: OpenLab,
  pending: Exclude<Pending, { action: 'destroy' }>,
  intent: StateIntent,
  job: Job
): Promise<void> => {
  // One restore is enough.
  if (pending.action === 'restore' && isRollbackDue(lab.record) && (await readLiveDrill(lab.home)) === undefined) {
    job.report({ step: 'recover' })
    return rollBack(lab, 'repair', job)
  }
  if (pending.action !== 'experiment' && pending.action !== 'rebuild') return recoverSnapshots(lab, pending, job)
  job.report({ step: 'recover' })
  // A rollback is the way out of a rebuild that cannot be finished.
  if (pending.action === 'rebuild')
    return intent === 'replace' ? clearPending(lab.home) : finishRebuild(lab, pending, job)
  const left = await undo(
    { controllers: lab.controllers, slowness: slownessOf(lab), signal: job.signal },
    pending.undoing,
    // A shell and a rollback are the ways out where the undoing fails: they must not wait for it.
    intent === 'keep' ? undefined : 0
  )
  if (left !== undefined && intent === 'repair') return
  if (left !== undefined && intent === 'keep') {
    const nodes = left.results.map(({ node }) => node).join(', ')
    throw environmentError('experiment-not-undone', { check: pending.check, nodes })
  }
  await clearPending(lab.home)
}
