import type { Job } from '../../common/job.ts'
import { nodeNames } from '../../common/topology.ts'
import { FailedStarts } from '../experiment/failed-starts.ts'
import { reviveMachines } from '../experiment/machine-faults.ts'
import { undo } from '../experiment/undo.ts'
import { readLiveDrill } from '../store/drill.ts'
import { type OpenLab, slownessOf } from '../store/open-lab.ts'
import { clearPending, type Pending } from '../store/pending.ts'
import { finishRebuild } from './rebuild.ts'
import { isRollbackDue, rollBack, type StateIntent } from './rollback.ts'
import { gradePoint } from './snapshot-names.ts'
import { recoverSnapshots } from './snapshots.ts'

/** Milliseconds that the cluster gets after an interrupted experiment. What is not back then is a case for the checks. */
const undoLimit = 45_000

const undoExperiment = async (
  lab: OpenLab,
  { undoing, revivesMachines }: Extract<Pending, { action: 'experiment' }>,
  intent: StateIntent,
  job: Job
): Promise<void> => {
  const context = { controllers: lab.controllers, slowness: slownessOf(lab), signal: job.signal }
  if (revivesMachines) await reviveMachines(lab)
  const states = await Promise.all(nodeNames.map((node) => lab.controllers.stateOf(node)))
  // No script can run. The first command after `up` undoes the steps.
  if (!states.includes('running') && intent !== 'replace') return
  const failedStarts = new FailedStarts(() => context)
  const began = performance.now()
  const failed = await undo(context, undoing, {
    // A shell and a rollback do not wait for the cluster.
    within: intent === 'keep' ? undoLimit : 0,
    isHopeless: () => failedStarts.isAnyFinal(undoing.map(({ script }) => script).join('\n'), began)
  })
  if (failed.length === 0 || intent === 'keep' || intent === 'replace') await clearPending(lab.home)
}

/** Finishes or undoes what an interrupted command has begun. */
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
  // The rollback of a grade follows, and takes the faults away.
  if (
    pending.action === 'experiment' &&
    intent !== 'replace' &&
    (lab.record.returnTo !== undefined || lab.record.snapshots.some(({ name }) => name === gradePoint))
  )
    return
  // A rollback is the way out of a rebuild or a restore that cannot be finished.
  const isLeaving = intent === 'ask' || intent === 'replace'
  if (isLeaving && (pending.action === 'rebuild' || (pending.action === 'restore' && pending.isStarted)))
    return intent === 'replace' ? clearPending(lab.home) : undefined
  if (pending.action !== 'experiment' && pending.action !== 'rebuild') return recoverSnapshots(lab, pending, job)
  job.report({ step: 'recover' })
  return pending.action === 'rebuild' ? finishRebuild(lab, pending, job) : undoExperiment(lab, pending, intent, job)
}
