import { type BuiltInId, getProbe, probeIds, type probes } from '../registry.ts'
import type { LiveSystem, Query } from './live-system.ts'

type LiveOf<P extends BuiltInId> = NonNullable<(typeof probes)[P]['live']>

/** This id names a system that the live view shows. */
export type SystemId = { [P in BuiltInId]: [LiveOf<P>] extends [never] ? never : P }[BuiltInId]

const systems = Object.fromEntries(
  probeIds.flatMap((id) => {
    const { live } = getProbe(id)
    return live === undefined ? [] : [[id, live]]
  })
) as Readonly<Record<SystemId, LiveSystem>>

export const getLiveSystem = (id: SystemId): LiveSystem => systems[id]

/** The ids are in the order of the systems' rows in the live view. */
export const systemIds: readonly SystemId[] = probeIds
  .filter((id): id is SystemId => Object.hasOwn(systems, id))
  .toSorted((one, other) => getLiveSystem(one).row - getLiveSystem(other).row)

export const mapSystems = <T>(make: (id: SystemId) => T): Readonly<Record<SystemId, T>> =>
  Object.fromEntries(systemIds.map((id) => [id, make(id)])) as Record<SystemId, T>

/** The id of a query is unique, such as `corosync.quorum`. */
export type QueryId = { [S in SystemId]: `${S}.${keyof LiveOf<S>['queries'] & string}` }[SystemId]

export interface SystemQuery extends Query {
  readonly id: QueryId
  readonly system: SystemId
  readonly name: string
}

/** The queries are in the order in which they are asked. */
export const queries: readonly SystemQuery[] = systemIds.flatMap((system) =>
  Object.entries(getLiveSystem(system).queries).map(([name, query]) => ({
    ...query,
    id: `${system}.${name}` as QueryId,
    system,
    name
  }))
)
