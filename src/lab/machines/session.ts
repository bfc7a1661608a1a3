import { isInDesk } from '../../common/desk.ts'
import { callError, environmentError } from '../../common/errors.ts'
import type { Job } from '../../common/job.ts'
import type { Engine } from '../../engine/engine.ts'
import type { EngineKind } from '../../engine/engines.ts'
import { ensureHostServices, requestHostServices } from '../host-services/host-services.ts'
import { ownHost } from '../host-services/own-host.ts'
import { guessSlowness, presentSlowness } from '../inspect/speed.ts'
import { recover } from '../snapshots/recover.ts'
import { isRollbackDue, rollBack, type StateIntent } from '../snapshots/rollback.ts'
import { noteActivity } from '../store/activity.ts'
import { readLiveDrill, refuseDuringDrill } from '../store/drill.ts'
import { refuseDuringGrade } from '../store/grading.ts'
import type { Home } from '../store/home.ts'
import { ensureLearner } from '../store/learner.ts'
import { acquire, findHolder, type Lock } from '../store/lock.ts'
import type { OpenLab } from '../store/open-lab.ts'
import { readPending } from '../store/pending.ts'
import { identityOf, type LabRecord, readRecord } from '../store/record.ts'
import { noteOwner } from './lost.ts'
import { requireOwnLab } from './ownership.ts'

export type Connect = (kind: EngineKind) => Promise<Engine>

export interface LabContext {
  readonly home: Home
  readonly connect: Connect
  /** The file that starts Quorate. The lab host's services are started from it as a separate process. */
  readonly program: string
  /** The folder of the course, which may fix the release of new labs. */
  readonly courseFolder: string
  /** The command as it was typed. Other commands show it while this one holds the lock. */
  readonly command: string
  /** The value of `--engine`, if given. */
  readonly engine: EngineKind | undefined
}

/** An open lab. */
export interface LabHandle extends OpenLab {
  /** Whether the work of an interrupted command had to be finished first. */
  readonly hasRecovered: boolean
  /** Closes the connection and releases the lock. */
  close(): Promise<void>
}

/** The record of the lab. @throws environment error `lab-absent`, or call error `lab-elsewhere` for another `--engine` */
export const requireRecord = async ({ home, engine }: LabContext): Promise<LabRecord> => {
  const record = await readRecord(home)
  if (record === undefined && isInDesk()) await ensureLearner(home)
  if (record === undefined) throw environmentError('lab-absent', {})
  if (engine !== undefined && engine !== record.engine) {
    throw callError('lab-elsewhere', { engine: record.engine, asked: engine })
  }
  return record
}

/**
 * How a command uses the lab. `exclusively` takes the lock. `to-replace` does so, too, and tells that the command will restore
 * another state of the machines, so that their present state need not be repaired first. `before-replacing` is for the
 * question before that, and waits for no repair either. `beside-drill`
 * takes the lock, and is not refused while a drill runs as `exclusively` is. `to-switch` is for leaving the workspace, which needs no repair either. `to-read` takes no lock. Nor does `to-enter`, which
 * also works while an experiment runs.
 */
export type LabAccess =
  'exclusively' | 'to-read' | 'to-enter' | 'before-replacing' | 'to-replace' | 'to-switch' | 'beside-drill'

const intents: Partial<Record<LabAccess, StateIntent>> = {
  'before-replacing': 'ask',
  'to-replace': 'replace',
  'to-switch': 'repair',
  'to-enter': 'repair'
}

/** Opens the lab. Before that, it finishes or undoes what an interrupted command has left. */
export const openLab = async (context: LabContext, how: LabAccess, job: Job): Promise<LabHandle> => {
  const { home, connect, command, program } = context
  const intent = intents[how] ?? 'keep'
  const keepsLock = how !== 'to-read' && how !== 'to-enter'
  await refuseDuringGrade(home)
  let lock: Lock | undefined = keepsLock ? await acquire(home.lock, command) : undefined
  const release = async (): Promise<void> => {
    await lock?.release()
    lock = undefined
  }
  try {
    let record = await requireRecord(context)
    if (how === 'exclusively' || how === 'to-switch') await refuseDuringDrill(home)
    const mustRollBack = async (): Promise<boolean> =>
      isRollbackDue(record) && (await readLiveDrill(home)) === undefined
    const engine = await connect(record.engine)
    await requireOwnLab(context, record)
    let controllers = await engine.controllers(identityOf(record))
    const unmeasured = (): OpenLab => ({
      home,
      record,
      controllers,
      slowness: guessSlowness({ record })
    })
    // They may have ended with a reboot, or belong to an older version.
    await ensureHostServices(home, record.id, program)
    const begun = await readPending(home)
    const isUnderWay = !keepsLock && begun !== undefined && (await findHolder(home.lock)) !== undefined
    // A learner may look around while an experiment runs. Not during a grade, whose rollback is due.
    const mayWatch = isUnderWay && how === 'to-enter' && begun.action === 'experiment'
    // Restored controllers are the learner's as soon as they answer, unless they hold another workspace.
    const isBack = isUnderWay && begun.action === 'restore' && begun.isStarted && record.returnTo === undefined
    const mustRecover = !isBack && ((begun !== undefined && !mayWatch) || (await mustRollBack()))
    if (mustRecover) {
      lock ??= await acquire(home.lock, command)
      // Read again with the lock: another command may have finished it meanwhile.
      const pending = await readPending(home)
      record = await requireRecord(context)
      if (pending?.action === 'destroy') throw environmentError('lab-broken-off', { name: record.id })
      if (pending !== undefined) await recover(unmeasured(), pending, intent, job)
      record = await requireRecord(context)
      // A restore may have created another generation of a machine.
      controllers = controllers.withIdentity(identityOf(record))
      if (await mustRollBack()) {
        await rollBack(unmeasured(), intent, job)
        record = await requireRecord(context)
        controllers = controllers.withIdentity(identityOf(record))
      }
      // A killed switch has not told the engine which workspace is open.
      await noteOwner(context)
      if (!keepsLock) await release()
    }
    const startHostServices = async (): Promise<void> => {
      await requestHostServices(home, record.id)
      await ensureHostServices(home, record.id, program)
    }
    // A shell has no time limit.
    const slowness = how === 'to-enter' ? record.slowness : await presentSlowness(unmeasured())
    return {
      home,
      record,
      controllers,
      slowness,
      host: ownHost(home, record, engine, program, job),
      hasRecovered: mustRecover,
      ...((how === 'to-replace' || how === 'to-switch') && { startHostServices }),
      close: async () => {
        controllers.close()
        await release()
      }
    }
  } catch (error) {
    await release()
    throw error
  }
}

export const withLab = async <T>(
  context: LabContext,
  how: LabAccess,
  job: Job,
  use: (lab: LabHandle) => Promise<T>
): Promise<T> => {
  const lab = await openLab(context, how, job)
  try {
    return await use(lab)
  } finally {
    await lab.close()
    await noteActivity(context.home)
  }
}
