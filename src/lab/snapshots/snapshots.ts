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
import { type OpenLab, withRecord } from '../store/open-lab.ts'
import { clearPending, type Pending, writePending } from '../store/pending.ts'
import {
  identityOf,
  type LabRecord,
  listAllSnapshots,
  type SavedMachines,
  type SnapshotRecord,
  writeRecord
} from '../store/record.ts'
import { waitFor } from '../store/wait.ts'
import { describeMachines, type KnownMachine, readWhenStarted, waitUntilAnswering, withReaders } from './readiness.ts'
import { listDeletable, withoutFinished } from './room.ts'
import { isUndoPoint } from './snapshot-names.ts'
import { type MissingServices, waitForServices } from './wait-for-services.ts'
import { isFailedBoot, startControllers } from './waits.ts'

/** The space that has to stay free beside a new snapshot, in bytes. In a full pool, not even deleting works. */
const reservedSpace = 1024 ** 3

export const hasRoomForSnapshot = async ({ controllers }: OpenLab): Promise<boolean> => {
  if (isInDesk() && (await controllers.snapshots.keys(nodeNames[0])).length >= maxSeatSnapshots) return false
  const { free, perSnapshot = 0 } = await controllers.space()
  return free >= reservedSpace + perSnapshot
}

const onAll = (call: (node: NodeName) => Promise<unknown>): Promise<void> => allOf(nodeNames.map(call))

const isRefusal = (error: unknown): boolean => error instanceof QuorateError && error.code === 'engine-refused'

/** Two entries of the record can name the same snapshot of the engine, which then stays for the last of them. */
const deleteOnAll = async (lab: OpenLab, key: string): Promise<void> => {
  if (listAllSnapshots(lab.record).some((snapshot) => snapshot.key === key)) return
  await onAll((node) => lab.controllers.snapshots.delete(node, key))
  await snapshotBackups(lab.home, 'delete', key)
}

/** Removes from the engine what was taken out of the record. An interrupted call is finished by the next one. */
export const deleteDropped = async (lab: OpenLab): Promise<OpenLab> => {
  if (lab.record.dropped === undefined) return lab
  for (const key of new Set(lab.record.dropped)) await deleteOnAll(lab, key)
  return withRecord(lab, { ...lab.record, dropped: undefined })
}

/** Milliseconds until btrfs shows the space of a deleted snapshot as free. */
const freeingTime = 40_000

/** Drops what is finished, if there is no room for another snapshot. */
const makeRoom = async (lab: OpenLab, job: Job): Promise<OpenLab> => {
  const hasRoom = async (): Promise<true | undefined> => (await hasRoomForSnapshot(lab)) || undefined
  if (await hasRoom()) return lab
  const record = withoutFinished(lab.record, await readAllLines(lab.home))
  if (!record.dropped?.length) return lab
  job.report({ step: 'delete-snapshot' })
  const smaller = await deleteDropped(await withRecord(lab, record))
  await waitFor(hasRoom, { limit: freeingTime, interval: 1000, signal: job.signal })
  return smaller
}

export interface SaveOptions extends Pick<SnapshotRecord, 'lab' | 'holds' | 'before'> {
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
  open: OpenLab,
  name: string,
  job: Job,
  { mayBeDown, machines, staysFrozen, ...about }: SaveOptions = {}
): Promise<LabRecord> => {
  const { home, controllers } = open
  if (open.record.snapshots.some((snapshot) => snapshot.name === name)) throw callError('snapshot-exists', { name })
  // The rollback after an undo point may need one of the older ones.
  const lab = isUndoPoint({ name }) ? open : await makeRoom(open, job)
  if (!(await hasRoomForSnapshot(lab)))
    throw environmentError('engine-full', { deletable: listDeletable(lab.record, await readAllLines(home)) })
  const states = await forEachNode((node) => controllers.stateOf(node))
  const notRunning = nodeNames.filter((node) => states[node] !== 'running')
  if (machines === undefined && notRunning.some((node) => node !== mayBeDown?.node))
    throw environmentError('controllers-not-running', { nodes: notRunning.join(', ') })
  const described =
    machines ??
    (await withReaders(lab, async ({ vitals, facts }) =>
      describeMachines(facts, await readWhenStarted(lab, vitals, job), mayBeDown)
    ))
  const pending: Pending = { action: 'save', name, key: `s-${randomBytes(5).toString('hex')}` }
  const snapshot: SnapshotRecord = {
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
    await undoSave(lab, pending)
    // The engine may still carry out a call whose connection was lost, so the next command undoes it once more.
    if (error instanceof QuorateError && error.code === 'engine-lost') await writePending(home, pending)
    throw error
  }
  const record = { ...lab.record, snapshots: [...lab.record.snapshots, snapshot] }
  await writeRecord(home, record)
  await appendJournal(home, { event: 'snapshot-saved', name })
  if (!staysFrozen) await clearPending(home)
  return record
}

const undoSave = async (lab: OpenLab, pending: Pending & { action: 'save' }): Promise<void> => {
  await lab.controllers.thaw(nodeNames)
  await deleteOnAll(lab, pending.key)
  await clearPending(lab.home)
}

export interface RestoreResult {
  /** The restored lab, in which a machine may have a new generation. */
  readonly lab: OpenLab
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
  lab: OpenLab,
  key: string,
  job: Job,
  wanted: readonly NodeName[] = nodeNames
): Promise<OpenLab> => {
  let current = lab
  let nodes = wanted
  for (let attempt = 0; ; attempt += 1) {
    const { controllers, record } = current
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
    const generations = { ...record.generations }
    for (const node of nodes) generations[node] += 1
    // Stored before the machines are created, so that the next command knows them if this one is interrupted.
    const renewed = { ...record, generations }
    await writeRecord(lab.home, renewed)
    current = { ...current, record: renewed, controllers: controllers.withIdentity(identityOf(renewed)) }
  }
}

/** @returns the restored lab @throws environment error `services-not-back` where services are missing */
export const requireAllServices = ({ lab, missingServices }: RestoreResult): OpenLab => {
  if (missingServices.length === 0) return lab
  const services = missingServices.map((missing) => `${missing.node}: ${missing.services.join(', ')}`).join('; ')
  throw environmentError('services-not-back', { services })
}

/**
 * Restores all three controllers, starts them, verifies their identity, and waits until the services run that ran when the
 * snapshot was saved. The next command completes an interrupted restore.
 */
export const restoreSnapshot = async (before: OpenLab, snapshot: SnapshotRecord, job: Job): Promise<RestoreResult> => {
  const pending: Pending = { action: 'restore', name: snapshot.name, key: snapshot.key }
  // Without the virtual BMC, the restored cluster cannot start its fence devices.
  await before.startHostServices?.()
  await writePending(before.home, pending)
  job.report({ step: 'restore-snapshot', done: 0 })
  const lab = await restoreControllers(before, snapshot.key, job)
  const { home } = lab
  // Now, because checks may run while the services still start, and their results are about the restored state.
  await appendJournal(home, { event: 'snapshot-restored', name: snapshot.name })
  // The restored monitors know nothing of these pages, and would never resolve them.
  await removeFile(home.pager)
  await removeFile(home.deadBmcs)
  await removeFile(home.stopped)
  await snapshotBackups(home, 'restore', snapshot.key)
  return finishRestore(lab, snapshot, job)
}

const stallsOf = remember<string, Set<string>>(() => new Set(), String)

/** The second half of a restore: the machines have their disks back. */
const finishRestore = async (lab: OpenLab, snapshot: SnapshotRecord, job: Job): Promise<RestoreResult> => {
  const { home } = lab
  const vitals = await startControllers(lab, nodeNames, job)
    .then(() => waitUntilAnswering(lab, job))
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
  const missingServices = await waitForServices(lab, snapshot.machines, job, onBooted, stallsOf(snapshot.key))
  await clearPending(home)
  return { lab, missingServices }
}

/** Completes an interrupted restore. */
export const resumeRestore = async (
  lab: OpenLab,
  snapshot: SnapshotRecord,
  { key, isStarted }: Extract<Pending, { action: 'restore' }>,
  job: Job
): Promise<RestoreResult> => {
  if (!isStarted || key !== snapshot.key) return restoreSnapshot(lab, snapshot, job)
  return finishRestore(lab, snapshot, job)
}

/** Deletes a snapshot. The next command completes an interrupted deletion. */
export const deleteSnapshot = async (lab: OpenLab, snapshot: SnapshotRecord, job: Job): Promise<LabRecord> => {
  await writePending(lab.home, { action: 'delete', name: snapshot.name, key: snapshot.key })
  return finishDelete(lab, snapshot, job)
}

export const deleteSnapshots = async (
  lab: OpenLab,
  snapshots: readonly SnapshotRecord[],
  job: Job
): Promise<OpenLab> => {
  let { record } = lab
  for (const snapshot of snapshots) record = await deleteSnapshot({ ...lab, record }, snapshot, job)
  return { ...lab, record }
}

const finishDelete = async (lab: OpenLab, snapshot: { name: string; key: string }, job: Job): Promise<LabRecord> => {
  job.report({ step: 'delete-snapshot' })
  // First from the list, so that every listed snapshot is complete.
  const others = lab.record.snapshots.filter(({ name, key }) => name !== snapshot.name || key !== snapshot.key)
  const record = { ...lab.record, snapshots: others }
  await writeRecord(lab.home, record)
  await deleteOnAll({ ...lab, record }, snapshot.key)
  await clearPending(lab.home)
  await appendJournal(lab.home, { event: 'snapshot-deleted', name: snapshot.name })
  return record
}

/** Finishes or undoes what an interrupted command has begun with a snapshot. */
export const recoverSnapshots = async (
  lab: OpenLab,
  pending: Extract<Pending, { action: 'save' | 'restore' | 'delete' }>,
  job: Job
): Promise<void> => {
  job.report({ step: 'recover' })
  const listed = lab.record.snapshots.find((snapshot) => snapshot.key === pending.key)
  switch (pending.action) {
    case 'save':
      if (listed === undefined) return undoSave(lab, pending)
      await lab.controllers.thaw(nodeNames)
      // The snapshot is complete, but the journal may lack it.
      await appendJournal(lab.home, { event: 'snapshot-saved', name: listed.name })
      return clearPending(lab.home)
    case 'restore':
      if (listed === undefined) return clearPending(lab.home)
      await resumeRestore(lab, listed, pending, job)
      return
    case 'delete':
      await finishDelete(lab, pending, job)
  }
}
