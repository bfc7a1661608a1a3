import { randomBytes } from 'node:crypto'
import { isInDesk, maxSeatSnapshots } from '../../common/desk.ts'
import { callError, environmentError, Interrupted, QuorateError } from '../../common/errors.ts'
import type { Job } from '../../common/job.ts'
import { forEachNode, type NodeName, nodeNames } from '../../common/topology.ts'
import { allOf } from '../../runtime/all-of.ts'
import { remember } from '../../runtime/remember.ts'
import { snapshotBackups } from '../store/backups.ts'
import { removeFile } from '../store/files.ts'
import { appendJournal, readAllLines } from '../store/journal.ts'
import {
  getTestbedIdentity,
  listAllSnapshots,
  type SavedMachines,
  type SavedSnapshot,
  type TestbedManifest,
  writeManifest
} from '../store/manifest.ts'
import { clearPending, type Pending, writePending } from '../store/pending.ts'
import { saveManifest, type Testbed } from '../store/testbed.ts'
import { waitFor } from '../store/wait.ts'
import { describeMachines, type KnownMachine, readWhenStarted, waitUntilAnswering, withReaders } from './readiness.ts'
import { dropFinishedSnapshots, listDeletableSnapshots } from './room.ts'
import { isUndoPoint } from './snapshot-names.ts'
import { type MissingServices, waitForServices } from './wait-for-services.ts'
import { isFailedBoot, startControllers } from './waits.ts'

/** The space that has to stay free beside a new snapshot, in bytes. In a full pool, not even deleting works. */
const reservedSpace = 1024 ** 3

export const hasRoomForSnapshot = async ({ controllers }: Testbed): Promise<boolean> => {
  if (isInDesk() && (await controllers.snapshots.keys(nodeNames[0])).length >= maxSeatSnapshots) return false
  const { free, perSnapshot = 0 } = await controllers.space()
  return free >= reservedSpace + perSnapshot
}

const onAll = (call: (node: NodeName) => Promise<unknown>): Promise<void> => allOf(nodeNames.map(call))

const isRefusal = (error: unknown): boolean => error instanceof QuorateError && error.code === 'engine-refused'

/** Two entries of the record can name the same snapshot of the engine, which then stays for the last of them. */
const deleteOnAll = async (testbed: Testbed, key: string): Promise<void> => {
  if (listAllSnapshots(testbed.manifest).some((snapshot) => snapshot.key === key)) return
  await onAll((node) => testbed.controllers.snapshots.delete(node, key))
  await snapshotBackups(testbed.home, 'delete', key)
}

/** Removes from the engine what was taken out of the record. An interrupted call is finished by the next one. */
export const deleteDroppedSnapshots = async (testbed: Testbed): Promise<Testbed> => {
  if (testbed.manifest.dropped === undefined) return testbed
  for (const key of new Set(testbed.manifest.dropped)) await deleteOnAll(testbed, key)
  return saveManifest(testbed, { ...testbed.manifest, dropped: undefined })
}

/** Milliseconds until btrfs shows the space of a deleted snapshot as free. */
const freeingTime = 40_000

/** Drops what is finished, if there is no room for another snapshot. */
const makeRoom = async (testbed: Testbed, job: Job): Promise<Testbed> => {
  const hasRoom = async (): Promise<true | undefined> => (await hasRoomForSnapshot(testbed)) || undefined
  if (await hasRoom()) return testbed
  const manifest = dropFinishedSnapshots(testbed.manifest, await readAllLines(testbed.home))
  if (!manifest.dropped?.length) return testbed
  job.report({ step: 'delete-snapshot' })
  const smaller = await deleteDroppedSnapshots(await saveManifest(testbed, manifest))
  await waitFor(hasRoom, { limit: freeingTime, interval: 1000, signal: job.signal })
  return smaller
}

export interface SaveOptions extends Pick<SavedSnapshot, 'lab' | 'holds' | 'before'> {
  readonly mayBeDown?: KnownMachine
  /** With this description, the controllers are saved in whatever state they are. */
  readonly machines?: SavedMachines
  /**
   * For a caller that restores next, which would freeze the controllers again to stop them. The save stays pending until then, so
   * that the next command thaws them if this one is killed.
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
  // The rollback after an undo point may need one of the older ones.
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
    await allOf([freezing, onAll((node) => controllers.snapshots.save(node, pending.key))])
    if (!staysFrozen) {
      job.report({ step: 'thaw', done: 0.9 })
      await controllers.thaw(nodeNames)
    }
    await snapshotBackups(home, 'save', pending.key)
    if (job.signal.aborted) throw new Interrupted()
  } catch (error) {
    await undoSave(testbed, pending)
    // The engine may still carry out a call whose connection was lost, so the next command undoes it once more.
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
  /** The restored lab, in which a machine may have a new generation. */
  readonly testbed: Testbed
  /** Services that ran when the snapshot was saved, and do not run again within the time limit. */
  readonly missingServices: readonly MissingServices[]
}

/** How often new generations of controllers are created before a restore fails. */
const maxAttempts = 2

/**
 * Restores the machines of controllers. An engine that was killed during a restore can leave a machine that it then never
 * restores again. Such a machine is replaced by a new generation, which is a copy of it.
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
    // Stored before the machines are created, so that the next command knows them if this one is interrupted.
    const renewed = { ...manifest, generations }
    await writeManifest(testbed.home, renewed)
    current = { ...current, manifest: renewed, controllers: controllers.withIdentity(getTestbedIdentity(renewed)) }
  }
}

/** @returns the restored lab @throws environment error `services-not-back` where services are missing */
export const requireAllServices = ({ testbed, missingServices }: RestoreResult): Testbed => {
  if (missingServices.length === 0) return testbed
  const services = missingServices.map((missing) => `${missing.node}: ${missing.services.join(', ')}`).join('; ')
  throw environmentError('services-not-back', { services })
}

/**
 * Restores all three controllers, starts them, verifies their identity, and waits until the services run that ran when the
 * snapshot was saved. The next command completes an interrupted restore.
 */
export const restoreSnapshot = async (before: Testbed, snapshot: SavedSnapshot, job: Job): Promise<RestoreResult> => {
  const pending: Pending = { action: 'restore', name: snapshot.name, key: snapshot.key }
  // Without the virtual BMC, the restored cluster cannot start its fence devices.
  await before.startHostServices?.()
  await writePending(before.home, pending)
  job.report({ step: 'restore-snapshot', done: 0 })
  const testbed = await restoreControllers(before, snapshot.key, job)
  const { home } = testbed
  // Now, because checks may run while the services still start, and their results are about the restored state.
  await appendJournal(home, { event: 'snapshot-restored', name: snapshot.name })
  // The restored monitors know nothing of these pages, and would never resolve them.
  await removeFile(home.pager)
  await removeFile(home.deadBmcs)
  await removeFile(home.stopped)
  await snapshotBackups(home, 'restore', snapshot.key)
  return finishRestore(testbed, snapshot, job)
}

const stallsOf = remember<string, Set<string>>(() => new Set(), String)

/** The second half of a restore: the machines have their disks back. */
const finishRestore = async (testbed: Testbed, snapshot: SavedSnapshot, job: Job): Promise<RestoreResult> => {
  const { home } = testbed
  const vitals = await startControllers(testbed, nodeNames, job)
    .then(() => waitUntilAnswering(testbed, job))
    .catch(async (error: unknown) => {
      // A snapshot may hold a state that does not boot. Each command would try it again, and none could leave it.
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
  await clearPending(home)
  return { testbed, missingServices }
}

/** Completes an interrupted restore. */
export const resumeRestore = async (
  testbed: Testbed,
  snapshot: SavedSnapshot,
  { key, isStarted }: Extract<Pending, { action: 'restore' }>,
  job: Job
): Promise<RestoreResult> => {
  if (!isStarted || key !== snapshot.key) return restoreSnapshot(testbed, snapshot, job)
  return finishRestore(testbed, snapshot, job)
}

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
  // First from the list, so that every listed snapshot is complete.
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
