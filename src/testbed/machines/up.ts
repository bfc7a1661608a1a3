import { deskPrefix, isInDesk } from '../../base/desk.ts'
import { callError, environmentError, QuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import type { Release } from '../../base/release.ts'
import { defaultPrefix, isPrefix, type MachineSize, nodeNames } from '../../base/topology.ts'
import type { ControllerStatus, Engine } from '../../engines/engine.ts'
import { type EngineKind, engines } from '../../engines/engines.ts'
import { appendJournal } from '../../progress/journal/journal.ts'
import { untouched } from '../../progress/snapshots/snapshot-names.ts'
import { ensureLearner, readLearner, writeLearner } from '../../progress/store/learner.ts'
import { acquireLock, type Lock } from '../../progress/store/lock.ts'
import {
  createManifest,
  getTestbedIdentity,
  listAllSnapshots,
  readManifest,
  type TestbedManifest,
  writeManifest
} from '../../progress/store/manifest.ts'
import { readPending } from '../../progress/store/pending.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { ensureHostServices, requestHostServices } from '../host-services/host-services.ts'
import { wasRestarted } from '../host-services/interruptions.ts'
import { findDamage } from '../inspect/damage.ts'
import { guessFirstSlowness, guessSlowness, measureSpeed } from '../inspect/speed.ts'
import { waitUntilUp } from '../snapshots/readiness.ts'
import { recoverTestbed } from '../snapshots/recover.ts'
import { saveSnapshot } from '../snapshots/snapshots.ts'
import { startControllers } from '../snapshots/waits.ts'
import { type ClaimedPrefix, claimFreePrefix, claimPrefix, findCardIn, findFreePrefix } from './addresses.ts'
import { finishDestroy } from './destroy.ts'
import { prepareEmulated } from './emulated.ts'
import { noteOwner } from './lost.ts'
import {
  listFirewallNotices,
  listPortNotices,
  makeRestartNotice,
  type TestbedNotice,
  waitAfterDown
} from './notices.ts'
import { requireOwnTestbed } from './ownership.ts'
import { prepareInTurn } from './prepare-in-turn.ts'
import { chooseDebianRelease, readCourseBoxes } from './release.ts'
import { requireManifest } from './require-manifest.ts'
import type { TestbedContext } from './session.ts'
import { trustEachOther } from './trust.ts'

export interface UpOptions {
  readonly prefix?: string
  readonly size?: MachineSize
  readonly seed?: string
  readonly release?: Release
  /** The box for Vagrant is given as a file, a URL or a name. */
  readonly box?: string
}

/** Claims the networks of the requested prefix, or of the first free prefix. */
const choosePrefix = async (asked: string | undefined): Promise<ClaimedPrefix> => {
  if (asked !== undefined && !isPrefix(asked)) throw callError('prefix-invalid', { prefix: asked })
  const claim = asked === undefined ? undefined : await claimPrefix(asked)
  const claimed = asked === undefined ? await claimFreePrefix() : claim && { prefix: asked, claim }
  if (claimed !== undefined) return claimed
  const prefix = asked ?? defaultPrefix
  throw environmentError('prefix-taken', { prefix, by: findCardIn(prefix), free: findFreePrefix() })
}

/** As long as the networks of a testbed do not exist, `claim` reserves their addresses. */
interface PlannedTestbed {
  readonly manifest: TestbedManifest
  readonly claim: Lock | undefined
}

const planTestbed = async (
  context: TestbedContext,
  engine: EngineKind,
  options: UpOptions
): Promise<PlannedTestbed> => {
  const { home } = context
  const release = options.release ?? (await chooseDebianRelease(context))
  const { prefix, claim } = await choosePrefix(isInDesk() ? deskPrefix : options.prefix)
  try {
    const manifest = createManifest(engine, prefix, { size: options.size, release })
    // The seed comes first, because the machines get values that are derived from it.
    await (options.seed === undefined ? ensureLearner(home) : writeLearner(home, { version: 1, seed: options.seed }))
    // The manifest is stored before anything is created, so that the next command knows all that an interruption
    // leaves.
    await writeManifest(home, manifest)
    await appendJournal(home, { event: 'lab-created', id: manifest.id, engine, prefix })
    return { manifest, claim }
  } catch (error) {
    await claim.release()
    throw error
  }
}

const hasBelongings = async (engine: Engine, manifest: TestbedManifest): Promise<boolean> => {
  using controllers = await engine.controllers(getTestbedIdentity(manifest))
  return (await controllers.belongings()).length > 0
}

/** Returns the known testbed, or a new one. A testbed that lost its addresses before its creation is planned again. */
const plan = async (
  context: TestbedContext,
  kind: EngineKind,
  engine: Engine,
  known: TestbedManifest | undefined,
  options: UpOptions
): Promise<PlannedTestbed> => {
  if (known === undefined) return planTestbed(context, kind, options)
  if (listAllSnapshots(known).length > 0 || (await hasBelongings(engine, known)))
    return { manifest: known, claim: undefined }
  const claim = await claimPrefix(known.prefix)
  return claim === undefined
    ? planTestbed(context, kind, { size: known.size, release: known.release, ...options })
    : { manifest: known, claim }
}

const checkOptions = async ({ home }: TestbedContext, manifest: TestbedManifest, options: UpOptions): Promise<void> => {
  const { prefix, size, release } = manifest
  const has = { prefix, size, release, seed: (await readLearner(home)).seed }
  for (const option of ['prefix', 'size', 'release', 'seed'] as const) {
    const asked = options[option]
    if (asked !== undefined && asked !== has[option]) {
      throw callError('lab-otherwise', { option: `--${option}`, has: String(has[option]), asked: String(asked) })
    }
  }
}

/** Creates the controllers that do not exist, and completes the controllers that an interrupted command has left. */
const createMissing = async (
  engine: Engine,
  { manifest, controllers }: Testbed,
  machines: readonly ControllerStatus[],
  job: Job
): Promise<void> => {
  const absent = machines.filter(({ state }) => state === 'absent').map(({ name }) => name)
  const isNew = listAllSnapshots(manifest).length === 0
  if (absent.length === 0 && !(isNew && (await controllers.hasUnfinished?.()))) return
  // A new machine would lack the testbed's snapshots.
  if (!isNew) throw environmentError('controllers-gone', { nodes: absent.join(', ') })
  await prepareInTurn(engine, manifest.release, job)
  await controllers.create(job)
}

/** Measures the controllers, and stores the speed of their processor. */
const withSpeed = async (testbed: Testbed): Promise<Testbed> => {
  const speed = await measureSpeed(testbed)
  if (speed === undefined) return testbed
  const manifest = { ...testbed.manifest, slowness: speed.ofProcessor }
  if (manifest.slowness !== (await readManifest(testbed.home))?.slowness) await writeManifest(testbed.home, manifest)
  return { ...testbed, manifest, slowness: speed.slowness }
}

/** Starts the controllers, and completes a new testbed with ssh keys and its first snapshot. */
const startTestbed = async (
  { program }: TestbedContext,
  testbed: Testbed,
  machines: readonly ControllerStatus[],
  job: Job
): Promise<readonly TestbedNotice[]> => {
  const { home, manifest, controllers } = testbed
  const isNew = !listAllSnapshots(manifest).some(({ name }) => name === untouched)
  const isAfterRestart = !isNew && (await wasRestarted(home))
  await controllers.thaw(nodeNames)
  await requestHostServices(home, manifest.id)
  // Controllers ask for the time when they boot, and again only after a minute, so the time source has to run before.
  // New controllers do not ask yet, and need not wait for it.
  if (!isNew) await ensureHostServices(home, manifest.id, program)
  const isStarting = isNew || machines.some(({ state }) => state !== 'running')
  if (isStarting) await startControllers(testbed, nodeNames, job)
  await waitUntilUp(testbed, job).catch((error: unknown) => {
    // After a power cut, a service that waits for its cluster can hold up the boot. The notice names that service.
    if (!(isAfterRestart && error instanceof QuorateError && error.code === 'controllers-not-up')) throw error
  })
  const ofEmulation = await prepareEmulated(controllers, job)
  const measured = await withSpeed(testbed)
  if (!isNew) {
    const ofPorts = await listPortNotices(measured, job)
    const [damage, ofFirewall, ofServices] = await Promise.all([
      findDamage(measured),
      isStarting || isAfterRestart ? listFirewallNotices(measured) : [],
      isAfterRestart ? makeRestartNotice(measured).then((notice) => [notice]) : waitAfterDown(measured, job)
    ])
    // A damaged controller can fail the trial of the network, and this machine's firewall would get the blame.
    const ofNetwork = damage.length > 0 ? [{ kind: 'damage', damage } as const] : ofFirewall
    return [...ofPorts, ...ofNetwork, ...ofServices, ...ofEmulation]
  }
  await trustEachOther(controllers)
  await saveSnapshot(measured, untouched, job)
  await ensureHostServices(home, manifest.id, program)
  return [...(await listPortNotices(measured, job)), ...(await listFirewallNotices(measured)), ...ofEmulation]
}

/** Creates the missing controllers, and starts all three. An interrupted call can be repeated. */
export const bringUpTestbed = async (
  context: TestbedContext,
  choose: () => Promise<EngineKind>,
  options: UpOptions,
  job: Job
): Promise<readonly TestbedNotice[]> => {
  const { home } = context
  const fixed = isInDesk() && (['prefix', 'release', 'seed'] as const).find((option) => options[option] !== undefined)
  if (fixed) throw callError('desk-option', { option: `--${fixed}` })
  await using _lock = await acquireLock(home.lock, context.command)
  if ((await readPending(home))?.action === 'destroy') await finishDestroy(context, job)
  const known = await readManifest(home)
  if (known !== undefined) {
    await requireOwnTestbed(context, await requireManifest(context))
    await checkOptions(context, known, options)
  }
  const kind = known?.engine ?? (await choose())
  if (options.size !== undefined && !engines[kind].hasSizes)
    throw callError('size-of-containers', { size: options.size })
  const engine = await context.connect(kind)
  if (options.box !== undefined) {
    if (engine.takeBox === undefined) throw callError('box-of-containers', {})
    if (known && listAllSnapshots(known).length > 0) throw callError('box-too-late', {})
    await engine.takeBox(options.box, known?.release ?? options.release ?? (await chooseDebianRelease(context)), job)
  } else if (known === undefined) {
    // The box is checked before the manifest is written, because the advice may be to use another engine.
    await engine.requireBox?.(
      options.release ?? (await chooseDebianRelease(context)),
      await readCourseBoxes(context),
      job
    )
  }
  const { manifest, claim } = await plan(context, kind, engine, known, options)
  await using _claim = claim
  using controllers = await engine.controllers(getTestbedIdentity(manifest))
  let testbed: Testbed = { home, manifest, controllers, slowness: guessSlowness({ manifest }) }
  const pending = await readPending(home)
  if (pending !== undefined && pending.action !== 'destroy') {
    await recoverTestbed(testbed, pending, 'keep', job)
    testbed = { ...testbed, manifest: await requireManifest(context) }
  }
  const machines = await controllers.inspect()
  await createMissing(engine, testbed, machines, job)
  await requireOwnTestbed(context, testbed.manifest)
  await noteOwner(context)
  return await startTestbed(context, await guessFirstSlowness(testbed), machines, job)
}
