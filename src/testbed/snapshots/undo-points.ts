// An undo point keeps a state that a command has replaced, for `undo`.

import { QuorateError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { forEachNode, type NodeName } from '../../base/topology.ts'
import { type EngineKind, engines } from '../../engines/engines.ts'
import { findPristine, isUndoPoint, leftPoint, undoPrefix } from '../../progress/snapshots/snapshot-names.ts'
import { readJson } from '../../progress/store/files.ts'
import { machinesSchema, type SavedMachines, type SavedSnapshot } from '../../progress/store/manifest.ts'
import { reloadManifest, type Testbed } from '../../progress/store/testbed.ts'
import type { Health } from '../inspect/health.ts'
import { withReaders } from './readiness.ts'
import { hasRoomForSnapshot, type SaveOptions, saveSnapshot } from './snapshots.ts'

const maxUndoPoints = (engine: EngineKind = 'lxd'): number => engines[engine].undoPoints

type ClusterHealth = Readonly<Record<NodeName, Health>> | undefined

/** Describes controllers that may be off, hung or still booting, because learners roll back from such states. */
const describeAnyState = (testbed: Testbed, health: ClusterHealth): Promise<SavedMachines> =>
  withReaders(testbed, async ({ vitals }) => {
    const seen = await vitals.readAll()
    const beforeDown = seen.size === 0 && (await readJson(testbed.home.stopped, machinesSchema).catch(() => undefined))
    if (beforeDown) return beforeDown
    const { machines } = findPristine(testbed.manifest)
    return forEachNode(async (node) => {
      const { machineId, hostName } = seen.get(node) ?? machines[node]
      const services = [...(seen.get(node)?.services ?? [])]
      const ofRunning = Object.entries(health?.[node] ?? {}).filter(([service]) => services.includes(service))
      return { machineId, hostName, services, health: Object.fromEntries(ofRunning) }
    })
  })

/** `before` names the command that is about to replace the state. */
interface UndoOptions extends Pick<SaveOptions, 'before' | 'holds' | 'staysFrozen'> {
  readonly health: ClusterHealth
}

export const saveUndoPoint = async (
  testbed: Testbed,
  { health, ...options }: UndoOptions,
  job: Job
): Promise<Testbed> => {
  const numbers = testbed.manifest.snapshots
    .filter(isUndoPoint)
    .map(({ name }) => Number(name.slice(undoPrefix.length)))
  const name = `${undoPrefix}${Math.max(0, ...numbers) + 1}`
  return {
    ...testbed,
    manifest: await saveSnapshot(testbed, name, job, { ...options, machines: await describeAnyState(testbed, health) })
  }
}

const isUnwell = (error: unknown): boolean =>
  error instanceof QuorateError &&
  ['controllers-not-running', 'controllers-not-up', 'controllers-not-up-yet', 'controller-silent'].includes(error.code)

/** Saves the open workspace before a switch. A learner may leave it with controllers that are off or hung. */
export const saveLeftPoint = async (testbed: Testbed, job: Job): Promise<Testbed> => {
  const staysFrozen = testbed.controllers.snapshots.restoresFrozen === true
  const manifest = await saveSnapshot(testbed, leftPoint, job, { staysFrozen }).catch(async (error: unknown) => {
    if (!isUnwell(error)) throw error
    return saveSnapshot(await reloadManifest(testbed), leftPoint, job, {
      staysFrozen,
      machines: await describeAnyState(testbed, undefined)
    })
  })
  return { ...testbed, manifest }
}

/**
 * Lists the undo points that are not kept. On a disk that is nearly full, only the newest point stays.
 * @param used the point that `undo` has just restored. If it stayed, a repeated `undo` would push older points out
 */
export const listExpiredPoints = async (testbed: Testbed, used?: string): Promise<readonly SavedSnapshot[]> => {
  const points = testbed.manifest.snapshots.filter(isUndoPoint)
  const count = (await hasRoomForSnapshot(testbed)) ? maxUndoPoints(testbed.manifest.engine) : 1
  const kept = points.filter(({ name }) => name !== used).slice(-count)
  return points.filter((point) => !kept.includes(point))
}
