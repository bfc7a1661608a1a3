import type { Release } from '../../common/release.ts'
import { nodeNames } from '../../common/topology.ts'
import type { ControllerStatus } from '../../engine/engine.ts'
import type { EngineKind } from '../../engine/engines.ts'
import type { PowerAction } from '../../host-services/power.ts'
import { readFencing } from '../host-services/fencing.ts'
import { type HostServices, readHostServices } from '../host-services/host-services.ts'
import { servicePaths } from '../host-services/paths.ts'
import { isUndoPoint } from '../snapshots/snapshot-names.ts'
import type { Home } from '../store/home.ts'
import type { Pending } from '../store/pending.ts'
import { identityOf, type LabRecord, readRecord } from '../store/record.ts'
import { readUnfinished } from '../store/unfinished.ts'
import { requireOwnLab } from './ownership.ts'
import { releaseOfLab } from './release.ts'
import { type LabContext, requireRecord } from './session.ts'

/** The document of `status --json`, without its version. */
export interface StatusDocument {
  readonly engine: EngineKind
  /** The release of Debian that the controllers run; of a lab that is absent, the one that they would get. */
  readonly release: Release
  readonly lab: 'absent' | 'stopped' | 'running' | 'partial'
  readonly nodes: readonly ControllerStatus[]
  readonly snapshots: readonly SnapshotSummary[]
  /** The lab host's services. */
  readonly services: HostServices
  /** The power actions of the virtual BMC, oldest first. */
  readonly fencing: readonly Pick<PowerAction, 'at' | 'controller' | 'action' | 'by' | 'outcome'>[]
}

export interface SnapshotSummary {
  readonly name: string
  readonly createdAt: string
  readonly lab?: string
}

export interface LabStatus {
  readonly document: StatusDocument
  /** An interrupted operation, which the next command on the machines finishes. */
  readonly pending: Pending['action'] | undefined
}

/** The snapshots without the undo points, oldest first. */
export const snapshotSummaries = (record: LabRecord): SnapshotSummary[] =>
  record.snapshots
    .filter((snapshot) => !isUndoPoint(snapshot))
    .map(({ name, createdAt, lab }) => ({ name, createdAt, ...(lab === undefined ? {} : { lab }) }))

/** The state of all three machines together. */
export const labState = (machines: readonly ControllerStatus[]): StatusDocument['lab'] => {
  const all = (state: ControllerStatus['state']): boolean => machines.every((machine) => machine.state === state)
  if (all('absent')) return 'absent'
  if (all('running')) return 'running'
  return all('stopped') ? 'stopped' : 'partial'
}

const readHost = async (home: Home): Promise<Pick<StatusDocument, 'services' | 'fencing'>> => {
  const [services, history] = await Promise.all([readHostServices(home), readFencing(servicePaths(home).fencing)])
  const fencing = history.map(({ at, controller, action, by, outcome }) => ({ at, controller, action, by, outcome }))
  return { services, fencing }
}

/** Reads the state of the lab. Changes nothing. */
export const readLabStatus = async (context: LabContext): Promise<LabStatus> => {
  const host = await readHost(context.home)
  if ((await readRecord(context.home)) === undefined) {
    const nodes = nodeNames.map((name): ControllerStatus => ({ name, state: 'absent', addresses: [] }))
    const document = {
      engine: context.engine ?? 'lxd',
      release: await releaseOfLab(context),
      lab: 'absent',
      nodes,
      snapshots: [],
      ...host
    } as const
    return { document, pending: undefined }
  }
  const record = await requireRecord(context)
  await requireOwnLab(context, record)
  const engine = await context.connect(record.engine)
  const controllers = await engine.controllers(identityOf(record))
  try {
    const [nodes, pending] = await Promise.all([controllers.inspect(), readUnfinished(context.home)])
    const document = {
      engine: record.engine,
      release: record.release,
      lab: labState(nodes),
      nodes,
      snapshots: snapshotSummaries(record),
      ...host
    }
    return { document, pending }
  } finally {
    controllers.close()
  }
}
