import type { Release } from '../../base/release.ts'
import { nodeNames } from '../../base/topology.ts'
import type { ControllerStatus } from '../../engines/engine.ts'
import type { EngineKind } from '../../engines/engines.ts'
import { type SnapshotSummary, summarizeSnapshots } from '../../progress/snapshots/snapshot-names.ts'
import type { Home } from '../../progress/store/home.ts'
import { getTestbedIdentity, readManifest } from '../../progress/store/manifest.ts'
import type { Pending } from '../../progress/store/pending.ts'
import { readUnfinishedAction } from '../../progress/store/unfinished.ts'
import { readFencing } from '../host-services/fencing.ts'
import { type HostServices, readHostServices } from '../host-services/host-services.ts'
import { getServicePaths } from '../host-services/paths.ts'
import type { PowerAction } from '../host-services/servers/power.ts'
import { requireOwnTestbed } from './ownership.ts'
import { findDebianRelease } from './release.ts'
import { requireManifest } from './require-manifest.ts'
import type { TestbedContext } from './session.ts'

/** `status --json` prints this document, with a version added. */
export interface StatusDocument {
  readonly engine: EngineKind
  /** The controllers run this release of Debian. An absent testbed would get this release. */
  readonly release: Release
  readonly lab: 'absent' | 'stopped' | 'running' | 'partial'
  readonly nodes: readonly ControllerStatus[]
  readonly snapshots: readonly SnapshotSummary[]
  readonly services: HostServices
  /** The power actions of the virtual BMC are listed oldest first. */
  readonly fencing: readonly Pick<PowerAction, 'at' | 'controller' | 'action' | 'by' | 'outcome'>[]
}

export interface TestbedStatus {
  readonly document: StatusDocument
  /** This operation was interrupted, and the next command on the machines finishes it. */
  readonly pending: Pending['action'] | undefined
}

export const getTestbedState = (machines: readonly ControllerStatus[]): StatusDocument['lab'] => {
  const all = (state: ControllerStatus['state']): boolean => machines.every((machine) => machine.state === state)
  if (all('absent')) return 'absent'
  if (all('running')) return 'running'
  return all('stopped') ? 'stopped' : 'partial'
}

const readHost = async (home: Home): Promise<Pick<StatusDocument, 'services' | 'fencing'>> => {
  const [services, history] = await Promise.all([readHostServices(home), readFencing(getServicePaths(home).fencing)])
  const fencing = history.map(({ at, controller, action, by, outcome }) => ({ at, controller, action, by, outcome }))
  return { services, fencing }
}

/** Reads the state of the testbed, without changing anything. */
export const readTestbedStatus = async (context: TestbedContext): Promise<TestbedStatus> => {
  const host = await readHost(context.home)
  if ((await readManifest(context.home)) === undefined) {
    const nodes = nodeNames.map((name): ControllerStatus => ({ name, state: 'absent', addresses: [] }))
    const document = {
      engine: context.engine ?? 'lxd',
      release: await findDebianRelease(context),
      lab: 'absent',
      nodes,
      snapshots: [],
      ...host
    } as const
    return { document, pending: undefined }
  }
  const manifest = await requireManifest(context)
  await requireOwnTestbed(context, manifest)
  const engine = await context.connect(manifest.engine)
  using controllers = await engine.controllers(getTestbedIdentity(manifest))
  const [nodes, pending] = await Promise.all([controllers.inspect(), readUnfinishedAction(context.home)])
  const document = {
    engine: manifest.engine,
    release: manifest.release,
    lab: getTestbedState(nodes),
    nodes,
    snapshots: summarizeSnapshots(manifest),
    ...host
  }
  return { document, pending }
}
