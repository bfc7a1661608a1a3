import { randomBytes } from 'node:crypto'
import { waitForAll } from '../../base/all-of.ts'
import { isInDesk, maxSeatSnapshots } from '../../base/desk.ts'
import { callError, environmentError, Interrupted, QuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { remember } from '../../base/remember.ts'
import { forEachNode, type NodeName, nodeNames } from '../../base/topology.ts'
import { appendJournal, readAllLines } from '../../progress/journal/journal.ts'
import { isUndoPoint } from '../../progress/snapshots/snapshot-names.ts'
import { snapshotBackups } from '../../progress/store/backups.ts'
import { removeFile } from '../../progress/store/files.ts'
import {
  getTestbedIdentity,
  listAllSnapshots,
  type SavedMachines,
  type SavedSnapshot,
  type TestbedManifest,
  writeManifest
} from '../../progress/store/manifest.ts'
import { clearPending, type Pending, writePending } from '../../progress/store/pending.ts'
import { saveManifest, type Testbed } from '../../progress/store/testbed.ts'
import { waitFor } from '../../progress/store/wait.ts'
import { describeMachines, type KnownMachine, readWhenStarted, waitUntilAnswering, withReaders } from './readiness.ts'
import { dropFinishedSnapshots, dropSolvedStarts, listDeletableSnapshots } from './room.ts'
import { type MissingServices, waitForServices } from './wait-for-services.ts'
import { isFailedBoot, startControllers } from './waits.ts'

/** This many bytes have to stay free beside a new snapshot. In a full pool, not even deleting works. */
const reservedSpace = 1024 ** 3

export const hasRoomForSnapshot = async ({ controllers }: Testbed): Promise<boolean> => {
  if (isInDesk() && (await controllers.snapshots.keys(nodeNames[0])).length >= maxSeatSnapshots) return false
  const { free, perSnapshot = 0 } = await controllers.space()
  return free >= reservedSpace + perSnapshot
}

const onAll = (call: (node: NodeName) => Promise<unknown>): Promise<void> => waitForAll(nodeNames.map(call))

const isRefusal = (error: unknown): boolean => error instanceof QuorateError && error.code === 'engine-refused'

/** Two entries of the manifest can name the same snapshot of the engine, which stays until both are gone. */
const deleteOnAll = async (testbed: Testbed, key: string): Promise<void> => {
  if (listAllSnapshots(testbed.manifest).some((snapshot) => snapshot.key === key)) return
  await onAll((node) => testbed.controllers.snapshots.delete(node, key))
  await snapshotBackups(testbed.home, 'delete', key)
}

/** Deletes from the engine the snapshots that the manifest has dropped. The next call finishes an interrupted call. */
export const deleteDroppedSnapshots = async (testbed: Testbed): Promise<Testbed> => {
  if (testbed.manifest.dropped === undefined) return testbed
  for (const key of new Set(testbed.manifest.dropped)) await deleteOnAll(testbed, key)
  return saveManifest(testbed, { ...testbed.manifest, dropped: undefined })
}

/** btrfs needs up to this many milliseconds to show the space of a deleted snapshot as free. */
const freeingTime = 40_000

/** If there is no room for another snapshot, this drops the solved starts, and then the finished snapshots. */
const makeRoom = async (open: Testbed, job: Job): Promise<Testbed> => {
  const hasRoom = async (): Promise<true | undefined> => (await hasRoomForSnapshot(open)) || undefined
  const dropFinished = async (manifest: TestbedManifest): Promise<TestbedManifest> =>
    dropFinishedSnapshots(manifest, await readAllLines(open.home))
  let testbed = open
  for (const drop of [dropSolvedStarts, dropFinished]) {
    if (await hasRoom()) break
    const manifest = await drop(testbed.manifest)
    if (!manifest.dropped?.length) continue
    job.report({ step: 'delete-snapshot' })
    testbed = await deleteDroppedSnapshots(await saveManifest(testbed, manifest))
    await waitFor(hasRoom, { limit: freeingTime, interval: 1000, signal: job.signal })
  }
  return testbed
}

export interface SaveOptions extends Pick<SavedSnapshot, 'lab' | 'holds' | 'before'> {
  readonly mayBeDown?: KnownMachine
  /** With this description, the controllers are saved in whatever state they are. */
  readonly machines?: SavedMachines
  /**
   * A caller that restores next sets this option, because the restore would freeze the controllers again. The save
   * stays pending until then, so that the next command thaws the controllers if this command is killed.
   */
  readonly staysFrozen?: boolean
}

/** Freezes all three controllers, saves them at the same instant, and thaws them. A failure leaves nothing behind. */
export const saveSnapshot = async (
  open: Testbed,
  name: string,
  job: Job,
  { mayBeDown, machines, staysFrozen, ...about }: SaveOptions = {}
): Promise<TestbedManifest> => {
  const { home, controllers } = open
  if (open.manifest.snapshots.some((snapshot) => snapshot.name === name)) throw callError('snapshot-exists', { name })
  // An undo point makes no room, because the rollback that follows may need one of the older snapshots.
  const testbed = isUndoPoint({ name }) ? open : await makeRoom(open, job)
  if (!(await hasRoomForSnapshot(testbed)))
    throw environmentError('engine-full', {
      deletable: listDeletableSnapshots(testbed.manifest, await readAllLines(home))
    })
  const states = await forEachNode((node) => controllers.stateOf(node))
  const notRunning = nodeNames.filter((node) => states[node] !== 'running')
  if (machines === undefined && notRunning.some((node) => node !== mayBeDown?.node))
    throw environmentError('controllers-not-running', { nodes: notRunning.join(', ') })
  const described =
    machines ??
    (await withReaders(testbed, async ({ vitals, facts }) =>
      describeMachines(facts, await readWhenStarted(testbed, vitals, job), mayBeDown)
    ))
  const pending: Pending = { action: 'save', name, key: `s-${randomBytes(5).toString('hex')}` }
  const snapshot: SavedSnapshot = {
    name,
    key: pending.key,
    createdAt: new Date().toISOString(),
    ...about,
    machines: described
  }
  await writePending(home, pending)
  try {
    job.report({ step: 'freeze', done: 0 })
    const frozen = Promise.withResolvers<void>()
    const freezing = controllers.freeze(
      nodeNames.filter((node) => !notRunning.includes(node)),
      frozen.resolve
    )
    await Promise.race([freezing, frozen.promise])
    job.report({ step: 'save-snapshot', done: 0.3 })
    await waitForAll([freezing, onAll((node) => controllers.snapshots.save(node, pending.key))])
    if (!staysFrozen) {
      job.report({ step: 'thaw', done: 0.9 })
      await controllers.thaw(nodeNames)
    }
    await snapshotBackups(home, 'save', pending.key)
    if (job.signal.aborted) throw new Interrupted()
  } catch (error) {
    await undoSave(testbed, pending)
    // After a lost connection, the engine may still carry out the call, so the next command undoes the save again.
    if (error instanceof QuorateError && error.code === 'engine-lost') await writePending(home, pending)
    throw error
  }
  const manifest = { ...testbed.manifest, snapshots: [...testbed.manifest.snapshots, snapshot] }
  await writeManifest(home, manifest)
  await appendJournal(home, { event: 'snapshot-saved', name })
  if (!staysFrozen) await clearPending(home)
  return manifest
}

const undoSave = async (testbed: Testbed, pending: Pending & { action: 'save' }): Promise<void> => {
  await testbed.controllers.thaw(nodeNames)
  await deleteOnAll(testbed, pending.key)
  await clearPending(testbed.home)
}

export interface RestoreResult {
  /** A machine of the restored testbed may have a new generation. */
  readonly testbed: Testbed
  /** These services ran when the snapshot was saved, and have not started again within the time limit. */
  readonly missingServices: readonly MissingServices[]
}

/** A restore creates new generations of controllers at most this many times, and then fails. */
const maxAttempts = 2

/**
 * Restores the machines of controllers. An engine that was killed during a restore can leave a machine that it then
 * never restores again. Such a machine is replaced by a new generation, which is a copy of it.
 */
export const restoreControllers = async (
  testbed: Testbed,
  key: string,
  job: Job,
  wanted: readonly NodeName[] = nodeNames
): Promise<Testbed> => {
  let current = testbed
  let nodes = wanted
  for (let attempt = 0; ; attempt += 1) {
    const { controllers, manifest } = current
    const results = await Promise.all(
      nodes.map(async (node) => {
        try {
          await controllers.snapshots.restore(node, key)
          return { node, failure: undefined }
        } catch (error) {
          return { node, failure: { error } }
        }
      })
    )
    const failed = results.filter(({ failure }) => failure !== undefined)
    job.report({ step: 'restore-snapshot', done: 1 - failed.length / wanted.length })
    if (failed.length === 0) return current
    const hopeless = failed.find(({ failure }) => attempt === maxAttempts || !isRefusal(failure?.error))
    if (hopeless !== undefined) throw hopeless.failure?.error
    nodes = failed.map(({ node }) => node)
    const generations = { ...manifest.generations }
    for (const node of nodes) generations[node] += 1
    // The generations are stored before the machines are created, in case this command is interrupted.
    const renewed = { ...manifest, generations }
    await writeManifest(testbed.home, renewed)
    current = { ...current, manifest: renewed, controllers: controllers.withIdentity(getTestbedIdentity(renewed)) }
  }
}

/** @returns the restored testbed @throws environment error `services-not-back` if services are missing */
export const requireAllServices = ({ testbed, missingServices }: RestoreResult): Testbed => {
  if (missingServices.length === 0) return testbed
  const services = missingServices.map((missing) => `${missing.node}: ${missing.services.join(', ')}`).join('; ')
  throw environmentError('services-not-back', { services })
}

/** This last step of a restore runs while the restore is still pending, so a kill cannot fall between the two. */
type Conclude = (restored: Testbed) => Promise<void>

/**
 * Restores all three controllers, starts them, verifies their identity, and waits for the services that ran when the
 * snapshot was saved. The next command completes an interrupted restore.
 */
export const restoreSnapshot = async (
  before: Testbed,
  snapshot: SavedSnapshot,
  job: Job,
  conclude?: Conclude
): Promise<RestoreResult> => {
  const pending: Pending = { action: 'restore', name: snapshot.name, key: snapshot.key }
  // Without the virtual BMC, the restored cluster cannot start its fence devices.
  await before.startHostServices?.()
  await writePending(before.home, pending)
  job.report({ step: 'restore-snapshot', done: 0 })
  const testbed = await restoreControllers(before, snapshot.key, job)
  const { home } = testbed
  // The event is written now, because checks may already see the restored state while the services still start.
  await appendJournal(home, { event: 'snapshot-restored', name: snapshot.name })
  // The restored monitors know nothing of these pages, and would never resolve them.
  await removeFile(home.pager)
  await removeFile(home.deadBmcs)
  await removeFile(home.stopped)
  await snapshotBackups(home, 'restore', snapshot.key)
  return finishRestore(testbed, snapshot, job, conclude)
}

const stallsOf = remember<string, Set<string>>(() => new Set(), String)

/** Runs the second half of a restore, after the machines have their disks back. */
const finishRestore = async (
  testbed: Testbed,
  snapshot: SavedSnapshot,
  job: Job,
  conclude?: Conclude
): Promise<RestoreResult> => {
  const { home } = testbed
  const vitals = await startControllers(testbed, nodeNames, job)
    .then(() => waitUntilAnswering(testbed, job))
    .catch(async (error: unknown) => {
      // A snapshot may hold a state that does not boot. Each command would retry the restore, and never get past it.
      if (isFailedBoot(error)) await clearPending(home)
      throw error
    })
  job.report({ step: 'verify-identity' })
  for (const node of nodeNames) {
    const saved = snapshot.machines[node]
    const seen = vitals.get(node)
    // The host name proves nothing: a learner can change it, also only until the next boot.
    if (saved.machineId !== '' && seen?.machineId !== saved.machineId) {
      throw environmentError('snapshot-wrong-machine', {
        node,
        expected: `${saved.hostName} ${saved.machineId}`,
        observed: `${seen?.hostName} ${seen?.machineId}`
      })
    }
  }
  const pending: Pending = { action: 'restore', name: snapshot.name, key: snapshot.key, isStarted: true }
  await writePending(home, pending)
  // After the boot, the virtual BMC accepts requests again: the cluster may have to fence a controller.
  const onBooted = (): Promise<void> => writePending(home, { ...pending, isUp: true })
  const missingServices = await waitForServices(testbed, snapshot.machines, job, onBooted, stallsOf(snapshot.key))
  await conclude?.(testbed)
  await clearPending(home)
  return { testbed, missingServices }
}

/** Completes an interrupted restore. */
export const resumeRestore = async (
  testbed: Testbed,
  snapshot: SavedSnapshot,
  { key, isStarted }: Extract<Pending, { action: 'restore' }>,
  job: Job,
  conclude?: Conclude
): Promise<RestoreResult> =>
  (isStarted && key === snapshot.key ? finishRestore : restoreSnapshot)(testbed, snapshot, job, conclude)

/** Deletes a snapshot. The next command completes an interrupted deletion. */
export const deleteSnapshot = async (testbed: Testbed, snapshot: SavedSnapshot, job: Job): Promise<TestbedManifest> => {
  await writePending(testbed.home, { action: 'delete', name: snapshot.name, key: snapshot.key })
  return finishDelete(testbed, snapshot, job)
}

export const deleteSnapshots = async (
  testbed: Testbed,
  snapshots: readonly SavedSnapshot[],
  job: Job
): Promise<Testbed> => {
  let { manifest } = testbed
  for (const snapshot of snapshots) manifest = await deleteSnapshot({ ...testbed, manifest }, snapshot, job)
  return { ...testbed, manifest }
}

const finishDelete = async (
  testbed: Testbed,
  snapshot: { name: string; key: string },
  job: Job
): Promise<TestbedManifest> => {
  job.report({ step: 'delete-snapshot' })
  // The snapshot leaves the list first, so that every listed snapshot is complete.
  const others = testbed.manifest.snapshots.filter(({ name, key }) => name !== snapshot.name || key !== snapshot.key)
  const manifest = { ...testbed.manifest, snapshots: others }
  await writeManifest(testbed.home, manifest)
  await deleteOnAll({ ...testbed, manifest }, snapshot.key)
  await clearPending(testbed.home)
  await appendJournal(testbed.home, { event: 'snapshot-deleted', name: snapshot.name })
  return manifest
}

/** Finishes or undoes what an interrupted command has begun with a snapshot. */
export const recoverSnapshots = async (
  testbed: Testbed,
  pending: Extract<Pending, { action: 'save' | 'restore' | 'delete' }>,
  job: Job
): Promise<void> => {
  job.report({ step: 'recover' })
  const listed = testbed.manifest.snapshots.find((snapshot) => snapshot.key === pending.key)
  switch (pending.action) {
    case 'save':
      if (listed === undefined) return undoSave(testbed, pending)
      await testbed.controllers.thaw(nodeNames)
      // The snapshot is complete, but the journal may lack it.
      await appendJournal(testbed.home, { event: 'snapshot-saved', name: listed.name })
      return clearPending(testbed.home)
    case 'restore':
      if (listed === undefined) return clearPending(testbed.home)
      await resumeRestore(testbed, listed, pending, job)
      return
    case 'delete':
      await finishDelete(testbed, pending, job)
  }
}
