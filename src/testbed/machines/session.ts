import { environmentError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import type { Engine } from '../../engines/engine.ts'
import type { EngineKind } from '../../engines/engines.ts'
import { noteActivity } from '../../progress/store/activity.ts'
import { readLiveDrill, refuseDuringDrill } from '../../progress/store/drill.ts'
import { refuseDuringGrade } from '../../progress/store/grading.ts'
import type { Home } from '../../progress/store/home.ts'
import { acquireLock, findHolder, type Lock } from '../../progress/store/lock.ts'
import { getTestbedIdentity } from '../../progress/store/manifest.ts'
import { readPending } from '../../progress/store/pending.ts'
import { readSettling, waitUntilSettled } from '../../progress/store/settling.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { ensureHostServices, requestHostServices } from '../host-services/host-services.ts'
import { openOwnHost } from '../host-services/own-host.ts'
import { guessSlowness, readSlowness } from '../inspect/speed.ts'
import { recoverTestbed } from '../snapshots/recover.ts'
import { isRollbackDue, restoreReturnPoint, type StateIntent } from '../snapshots/rollback.ts'
import { noteOwner } from './lost.ts'
import { requireOwnTestbed } from './ownership.ts'
import { requireManifest } from './require-manifest.ts'

export type Connect = (kind: EngineKind) => Promise<Engine>

export interface TestbedContext {
  readonly home: Home
  readonly connect: Connect
  /** This file starts Quorate. The lab host's services are started from it as a separate process. */
  readonly program: string
  /** The course in this folder may fix the Debian release of new testbeds. */
  readonly courseFolder: string
  /** Other commands show this typed command while it holds the lock. */
  readonly command: string
  /** The option `--engine` gives this value. */
  readonly engine: EngineKind | undefined
}

/** The disposal of a handle closes the connection, and releases the lock. */
export interface TestbedHandle extends Testbed, AsyncDisposable {
  /** The value is true if the work of an interrupted command had to be finished first. */
  readonly hasRecovered: boolean
}

/**
 * The access says how a command uses the testbed.
 * - `exclusively` takes the lock, and is refused while a drill runs. `beside-drill` is not refused then.
 * - `to-replace` takes the lock to restore another state, so the present state need not be repaired first.
 * - `before-replacing` is for the question before such a restore, and waits for no repair either.
 * - `to-switch` is for leaving the workspace, which needs no repair either.
 * - `to-read` and `to-enter` take no lock. `to-enter` also works while an experiment runs.
 */
export type TestbedAccess =
  'exclusively' | 'to-read' | 'to-enter' | 'before-replacing' | 'to-replace' | 'to-switch' | 'beside-drill'

const intents: Partial<Record<TestbedAccess, StateIntent>> = {
  'before-replacing': 'ask',
  'to-replace': 'replace',
  'to-switch': 'repair',
  'to-enter': 'repair'
}

/** Opens the testbed, after it has finished or undone the work that an interrupted command has left. */
export const openTestbed = async (context: TestbedContext, how: TestbedAccess, job: Job): Promise<TestbedHandle> => {
  const { home, connect, command, program } = context
  const intent = intents[how] ?? 'keep'
  const keepsLock = how !== 'to-read' && how !== 'to-enter'
  await refuseDuringGrade(home)
  if (keepsLock) await waitUntilSettled(home, job)
  let lock: Lock | undefined = keepsLock ? await acquireLock(home.lock, command) : undefined
  const release = async (): Promise<void> => {
    await lock?.release()
    lock = undefined
  }
  try {
    let manifest = await requireManifest(context)
    if (how === 'exclusively' || how === 'to-switch') await refuseDuringDrill(home)
    const mustRollBack = async (): Promise<boolean> =>
      isRollbackDue(manifest) && (await readLiveDrill(home)) === undefined
    const engine = await connect(manifest.engine)
    await requireOwnTestbed(context, manifest)
    let controllers = await engine.controllers(getTestbedIdentity(manifest))
    const unmeasured = (): Testbed => ({
      home,
      manifest,
      controllers,
      slowness: guessSlowness({ manifest })
    })
    // The host services may have ended with a reboot, or may belong to an older version.
    await ensureHostServices(home, manifest.id, program)
    const begun = await readPending(home)
    const isUnderWay = !keepsLock && begun !== undefined && (await findHolder(home.lock)) !== undefined
    // A learner may look around while an experiment runs, but not during a grade, whose rollback is due.
    const mayWatch = isUnderWay && how === 'to-enter' && begun.action === 'experiment'
    // The learner may use restored controllers as soon as they answer, unless they hold another workspace.
    const isBack =
      (isUnderWay && begun.action === 'restore' && begun.isStarted && manifest.returnTo === undefined) ||
      (await readSettling(home)) !== undefined
    const mustRecover = !isBack && ((begun !== undefined && !mayWatch) || (await mustRollBack()))
    if (mustRecover) {
      lock ??= await acquireLock(home.lock, command)
      // The pending action is read again under the lock, because another command may have finished it.
      const pending = await readPending(home)
      manifest = await requireManifest(context)
      if (pending?.action === 'destroy') throw environmentError('lab-broken-off', { name: manifest.id })
      if (pending !== undefined) await recoverTestbed(unmeasured(), pending, intent, job)
      manifest = await requireManifest(context)
      // A restore may have created another generation of a machine.
      controllers = controllers.withIdentity(getTestbedIdentity(manifest))
      if (await mustRollBack()) {
        await restoreReturnPoint(unmeasured(), intent, job)
        manifest = await requireManifest(context)
        controllers = controllers.withIdentity(getTestbedIdentity(manifest))
      }
      // A killed switch has not told the engine which workspace is open.
      await noteOwner(context)
      if (!keepsLock) await release()
    }
    const startHostServices = async (): Promise<void> => {
      await requestHostServices(home, manifest.id)
      await ensureHostServices(home, manifest.id, program)
    }
    // A shell has no time limit.
    const slowness = how === 'to-enter' ? manifest.slowness : await readSlowness(unmeasured())
    return {
      home,
      manifest,
      controllers,
      slowness,
      host: openOwnHost(home, manifest, engine, program, job),
      hasRecovered: mustRecover,
      ...((how === 'to-replace' || how === 'to-switch') && { startHostServices }),
      [Symbol.asyncDispose]: async () => {
        controllers[Symbol.dispose]()
        await release()
      }
    }
  } catch (error) {
    await release()
    throw error
  }
}

export const withTestbed = async <T>(
  context: TestbedContext,
  how: TestbedAccess,
  job: Job,
  use: (testbed: TestbedHandle) => Promise<T>
): Promise<T> => {
  const testbed = await openTestbed(context, how, job)
  await using ending = new AsyncDisposableStack()
  ending.defer(() => noteActivity(context.home))
  ending.use(testbed)
  return await use(testbed)
}
