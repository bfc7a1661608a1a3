// This module runs the client of the drills during some steps of an experiment.

import { Interrupted } from '../../base/errors.ts'
import { pause } from '../../base/pause.ts'
import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { Measured } from '../../checks/judge/experiment.ts'
import { findLastEnd, isServed, measureOutage } from '../../checks/outages/outage.ts'
import { Tally } from '../../checks/outages/tally.ts'
import type { OperationName } from '../../course/drills/schema.ts'
import type { ExperimentClient } from '../../course/schema/check.ts'
import { fillPlaceholders, type Values } from '../../course/variables.ts'
import type { Controllers } from '../../engines/engine.ts'
import { runClient } from '../client/client.ts'
import { createRowOperation, readStoredRows } from '../client/database.ts'
import { createApiOperation, createLoginOperations } from '../client/http.ts'
import { createMessageOperation } from '../client/messages.ts'
import { createKeySource, type Log, type Operation } from '../client/operation.ts'
import { loopback, openRelay } from './relay.ts'

interface ClientContext {
  readonly controllers: Controllers
  readonly values: Values
  readonly slowness: number
  readonly signal: AbortSignal
}

/** This result says why there is no measurement, with the exit code that a script would have. */
export interface NotServed {
  readonly exitCode: 1 | 3
  readonly printed: string
}

export interface RunningClient {
  /** Waits until the client is served again, and counts the outage and the losses. */
  readonly measure: () => Promise<Measured | NotServed>
}

/** The client counts as served after `servedFor` ms without a failure, and waits up to `waitLimit` ms for that. */
const servedFor = 2000
const waitLimit = 30_000

/** Starts the client on a controller, and waits until it is served. The client runs until `until` aborts. */
export const startClient = async (
  { controllers, values, slowness, signal }: ClientContext,
  node: NodeName,
  written: ExperimentClient,
  until: AbortSignal
): Promise<RunningClient | NotServed> => {
  const { vip, nodes } = controllers.identity.topology
  const relay = await openRelay(controllers, node, until)
  const reach = async <T extends { readonly port: number | string }>(service: T | undefined, hosts = [vip]) => {
    if (service === undefined) return undefined
    const entries = Object.entries(service).map(([key, value]) => [key, fillPlaceholders(String(value), values)])
    const filled = Object.fromEntries(entries) as T
    return { ...filled, port: await relay.forward(hosts, Number(filled.port)) }
  }
  const brokers = nodeNames.map((name) => nodes[name].management)
  const [database, broker, api, identity] = await Promise.all([
    reach(written.database),
    reach(written.broker, brokers),
    reach(written.api),
    reach(written.identity)
  ])
  // A slow answer is no outage here: a grade must not depend on the load of the lab host.
  const log: Log = (entry) =>
    tally.add(entry.entry === 'operation' && entry.result === 'slow' ? { ...entry, result: 'answered' } : entry)
  const nextKey = createKeySource()
  const operations = new Map<OperationName, Operation>()
  if (database) operations.set('row', createRowOperation(database, loopback, { isPooled: true, nextKey, log }))
  if (broker) operations.set('message', createMessageOperation(broker, [loopback], nextKey, log))
  if (api) operations.set('api', createApiOperation(api, loopback))
  if (identity) operations.set('login', createLoginOperations(identity, loopback).login)
  const startedAt = Date.now()
  const tally = new Tally(startedAt, [...operations.keys()])
  void runClient(operations, { log, slowness, signal: until })

  const waitFor = async (holds: () => boolean): Promise<boolean> => {
    const end = Date.now() + waitLimit * slowness
    while (!holds() && Date.now() < end && !relay.hasEnded() && !signal.aborted) await pause(200, signal)
    if (signal.aborted) throw new Interrupted()
    return holds()
  }
  const waitUntilServed = (): Promise<boolean> => {
    const from = Date.now() - startedAt
    return waitFor(() => {
      const { tracks } = tally.timeline
      const known = Math.min(...tracks.map((track) => track.until))
      return known >= from + servedFor && isServed(tracks, known, servedFor)
    })
  }
  const listErrors = (): string =>
    tally.timeline.tracks
      .flatMap(({ name, errors: [first] }) => (first ? `${name}: ${first.text} (${first.count}×)` : []))
      .join('; ')
  const notServed = (): NotServed =>
    relay.hasEnded()
      ? { exitCode: 3, printed: '' }
      : { exitCode: 1, printed: [relay.refusal() ?? [], listErrors()].flat().join('; ') }

  if (!(await waitUntilServed())) return notServed()
  tally.add({ entry: 'mark', at: Date.now(), name: 'fault' })
  return {
    measure: async () => {
      if (!(await waitUntilServed())) return notServed()
      const { timeline, acknowledged, received } = tally
      const [rows, messages] = [[...acknowledged.row], [...acknowledged.message]]
      const stored = database ? await readStoredRows(database, loopback) : new Set()
      if (stored === undefined) return notServed()
      const areDelivered = await waitFor(() => messages.every((key) => received.has(key)))
      // Without the relay, messages cannot arrive, although the broker may have them.
      if (!areDelivered && relay.hasEnded()) return notServed()
      return {
        outageMs: measureOutage(timeline.tracks, timeline.marks.fault ?? 0, findLastEnd(timeline)),
        acknowledged: rows.length + messages.length,
        lost: rows.filter((key) => !stored.has(key)).length + messages.filter((key) => !received.has(key)).length,
        errors: listErrors()
      }
    }
  }
}
