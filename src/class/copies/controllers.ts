// This module reads and copies the controllers of a seat. It changes none, and takes no name from the desk.

import { deskPrefix } from '../../base/desk.ts'
import type { Release } from '../../base/release.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import { ClassEngine } from '../../engines/lxd/class-engine.ts'
import type { LxdClient } from '../../engines/lxd/client.ts'
import { readInherited } from '../../engines/lxd/copy.ts'
import { madeBy, nameInstance } from '../../engines/lxd/names.ts'
import { removeInstance } from '../../engines/lxd/template.ts'
import type { Home } from '../../progress/store/home.ts'
import {
  createManifest,
  getTestbedIdentity,
  machinesSchema,
  readManifest,
  type SavedMachines,
  type TestbedManifest
} from '../../progress/store/manifest.ts'
import { readHealth } from '../../testbed/inspect/health.ts'
import { withReaders } from '../../testbed/snapshots/readiness.ts'
import { maxSlowness } from '../limits.ts'
import { deskHome } from '../names.ts'
import type { SeatOnMachine } from '../seats/seat.ts'

/** An original has three controllers that can be copied: instances, or snapshots as `instance/snapshot`. */
export interface Original {
  readonly project: string
  readonly nameOf: (node: NodeName) => string
}

/** Builds a manifest for the controllers that a seat has on the engine, if any. `fetched` has the desk's claims. */
export const findManifest = async (
  seat: SeatOnMachine,
  fetched: Home,
  release: Release
): Promise<TestbedManifest | undefined> => {
  const [found, said] = await Promise.all([seat.controllers(), readManifest(fetched).catch(() => undefined)])
  const id = /^q-([0-9a-f]{8})-/.exec(found[0]?.name ?? '')?.[1] ?? ''
  const { createdAt = new Date().toISOString(), slowness = 1 } = said?.id === id ? said : {}
  const manifest = {
    ...createManifest('lxd', deskPrefix, { release }),
    id,
    createdAt,
    slowness: Math.min(slowness, maxSlowness)
  }
  const has = (node: NodeName): boolean =>
    found.some(({ name }) => name === nameInstance(getTestbedIdentity(manifest), node))
  return nodeNames.every(has) ? manifest : undefined
}

export const locateOriginal = (seat: SeatOnMachine, manifest: TestbedManifest, snapshot?: string): Original => ({
  project: seat.target.project,
  nameOf: (node) => [nameInstance(getTestbedIdentity(manifest), node), ...(snapshot ? [snapshot] : [])].join('/')
})

/** This object says what ran on each controller. A controller that did not answer is left out. */
export type Running = { readonly [Node in NodeName]?: SavedMachines[Node] | undefined }

/** Asks the controllers what runs on them. If all controllers are off, the desk knows what ran before. */
export const readRunning = async (seat: SeatOnMachine, home: Home, manifest: TestbedManifest): Promise<Running> => {
  if (!(await seat.controllers()).some(({ isOn }) => isOn)) {
    const noted = seat.run(`cat ${deskHome.stopped}`, { seconds: 20, bytes: 100_000 })
    return noted.then((text) => machinesSchema.parse(JSON.parse(text))).catch(() => ({}))
  }
  using controllers = await new ClassEngine(seat.target).controllers(getTestbedIdentity(manifest))
  return await withReaders({ home, manifest, controllers, slowness: maxSlowness }, async (readers) => {
    const vitals = await readers.vitals.readAll()
    const health = await readHealth(readers.facts, (node) => vitals.get(node)?.services ?? [])
    return Object.fromEntries(
      [...vitals].map(([node, { machineId, hostName, services }]) => [
        node,
        { machineId, hostName, services, health: health[node] }
      ])
    )
  })
}

/**
 * Copies one controller into the project of a client, without its snapshots, and in place of an earlier copy. The copy
 * is stopped.
 * @param devices replace the network cards and the package archive
 */
export const copyController = async (
  client: LxdClient,
  { project, nameOf }: Original,
  node: NodeName,
  { name, devices }: { readonly name: string; readonly devices: object },
  signal: AbortSignal
): Promise<void> => {
  const inherited = await client.inProject(project, (there) => readInherited(there, nameOf(node)))
  await removeInstance(client, name, signal)
  await client.change('POST', '/1.0/instances', {
    name,
    description: madeBy,
    profiles: [],
    config: inherited.config,
    devices: { ...inherited.devices, ...devices },
    source: { type: 'copy', source: nameOf(node), project, instance_only: true }
  })
}
