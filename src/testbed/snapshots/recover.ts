import type { Job } from '../../base/job.ts'
import { nodeNames } from '../../base/topology.ts'
import { gradePoint } from '../../progress/snapshots/snapshot-names.ts'
import { readLiveDrill } from '../../progress/store/drill.ts'
import { clearPending, type Pending } from '../../progress/store/pending.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import { FailedStarts } from '../experiment/failed-starts.ts'
import { reviveMachines } from '../experiment/machine-faults.ts'
import { undoSteps } from '../experiment/undo.ts'
import { finishRebuild } from './rebuild.ts'
import { isRollbackDue, restoreReturnPoint, type StateIntent } from './rollback.ts'
import { recoverSnapshots } from './snapshots.ts'

/** The cluster gets this many milliseconds after an interrupted experiment. The checks report what is not back. */
const undoLimit = 45_000

const undoExperiment = async (
  testbed: Testbed,
  { undoing, revivesMachines }: Extract<Pending, { action: 'experiment' }>,
  intent: StateIntent,
  job: Job
): Promise<void> => {
  const context = { controllers: testbed.controllers, slowness: getSlowness(testbed), signal: job.signal }
  if (revivesMachines) await reviveMachines(testbed)
  const states = await Promise.all(nodeNames.map((node) => testbed.controllers.stateOf(node)))
  // No script can run. The first command after `up` undoes the steps.
  if (!states.includes('running') && intent !== 'replace') return
  const failedStarts = new FailedStarts(() => context)
  const began = performance.now()
  const failed = await undoSteps(context, undoing, {
    // A shell and a rollback do not wait for the cluster.
    within: intent === 'keep' ? undoLimit : 0,
    isHopeless: () => failedStarts.isAnyFinal(undoing.map(({ script }) => script).join('\n'), began)
  })
  if (failed.length === 0 || intent === 'keep' || intent === 'replace') await clearPending(testbed.home)
}

/** Finishes or undoes what an interrupted command has begun. */
export const recoverTestbed = async (
  testbed: Testbed,
  pending: Exclude<Pending, { action: 'destroy' }>,
  intent: StateIntent,
  job: Job
): Promise<void> => {
  // One restore is enough.
  if (
    pending.action === 'restore' &&
    isRollbackDue(testbed.manifest) &&
    (await readLiveDrill(testbed.home)) === undefined
  ) {
    job.report({ step: 'recover' })
    return restoreReturnPoint(testbed, 'repair', job)
  }
  // The rollback of a grade follows, and takes the faults away.
  if (
    pending.action === 'experiment' &&
    intent !== 'replace' &&
    (testbed.manifest.returnTo !== undefined || testbed.manifest.snapshots.some(({ name }) => name === gradePoint))
  )
    return
  // A rollback is the way out of a rebuild or a restore that cannot be finished.
  const isLeaving = intent === 'ask' || intent === 'replace'
  if (isLeaving && (pending.action === 'rebuild' || (pending.action === 'restore' && pending.isStarted)))
    return intent === 'replace' ? clearPending(testbed.home) : undefined
  if (pending.action !== 'experiment' && pending.action !== 'rebuild') return recoverSnapshots(testbed, pending, job)
  job.report({ step: 'recover' })
  return pending.action === 'rebuild'
    ? finishRebuild(testbed, pending, job)
    : undoExperiment(testbed, pending, intent, job)
}
