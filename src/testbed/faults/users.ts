// This module lets the client of the drills play the users while a learner causes faults.

import { nodeNames } from '../../base/topology.ts'
import type { ClientRecording } from '../../checks/drills/recording.ts'
import { Tally } from '../../checks/outages/tally.ts'
import { fillClientSettings } from '../../course/drills/drills.ts'
import { loadDrills } from '../../course/drills/read.ts'
import type { OperationName } from '../../course/drills/schema.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import { waitFor } from '../../progress/store/wait.ts'
import type { Study } from '../../progress/study/build-study.ts'
import { attemptOperation, createOperations, runClient } from '../client/client.ts'
import { dropRows, readStoredRows } from '../client/database.ts'
import { createKnockOperation } from '../client/knock.ts'
import { dropQueue } from '../client/messages.ts'
import type { Log, Operation } from '../client/operation.ts'
import { createServedWatch, isAtBroker, type ServedWatch } from '../client/served.ts'
import { countLost, deliveryLimit } from '../client/writes.ts'

export interface Users extends Pick<ServedWatch, 'areServed'> {
  readonly startedAt: number
  readonly tally: Tally
  /** Ends the client, counts the acknowledged writes that are gone, and removes the client's table and queue. */
  readonly stop: (signal: AbortSignal) => Promise<Pick<ClientRecording, 'rows' | 'messages'>>
}

/**
 * Starts the operations that the cluster answers now. Where no service answers at the VIP, the users test the address.
 * @param hasRunningHolder is undefined without a VIP. The kernel of a frozen container still answers a knock, although
 * a hung server would not
 */
export const startUsers = async (
  testbed: Testbed,
  study: Study,
  hasRunningHolder: (() => boolean) | undefined
): Promise<Users> => {
  const { topology } = testbed.controllers.identity
  const slowness = getSlowness(testbed)
  const { common } = await loadDrills(study.course)
  const settings = common && fillClientSettings(common, study.values)
  const served = createServedWatch(slowness)
  let tally: Tally | undefined
  const log: Log = (entry) => {
    served.note(entry)
    tally?.add(entry)
  }
  const all = settings && createOperations(settings, topology, log)
  const tried = hasRunningHolder ? (['row', 'api', 'login', 'message'] as const) : (['message'] as const)
  const errors = all ? await Promise.all(tried.map((name) => attemptOperation(all[name], slowness))) : []
  const operations = new Map<OperationName, Operation>(
    tried.flatMap((name, index) => (all && errors[index] === undefined ? [[name, all[name]]] : []))
  )
  if (hasRunningHolder && operations.keys().every((name) => isAtBroker({ name })))
    operations.set('connect', createKnockOperation(topology.vip, hasRunningHolder))

  const startedAt = Date.now()
  const started = new Tally(startedAt, [...operations.keys()])
  tally = started
  const stopping = new AbortController()
  const running = runClient(operations, { log, slowness, signal: stopping.signal })
  const stop: Users['stop'] = async (signal) => {
    const messages = [...started.acknowledged.message]
    const areDelivered = async (): Promise<true | undefined> =>
      signal.aborted || messages.every((key) => started.received.has(key)) || undefined
    await waitFor(areDelivered, { limit: deliveryLimit * slowness, interval: 100, signal: stopping.signal })
    // Messages count as lost only if a later message has arrived, and so the queue works again.
    const isQueueBack = started.received.values().some((key) => key >= (messages.at(-1) ?? 0))
    stopping.abort()
    await running
    const hasRows = settings !== undefined && operations.has('row')
    const stored = hasRows && !signal.aborted ? await readStoredRows(settings.database, topology.vip) : undefined
    const brokers = nodeNames.map((node) => topology.nodes[node].management)
    await Promise.all([
      hasRows && dropRows(settings.database, topology.vip),
      settings && operations.has('message') && dropQueue(settings.broker, brokers)
    ])
    return {
      rows: countLost([...started.acknowledged.row], stored),
      messages: countLost(messages, isQueueBack ? started.received : undefined)
    }
  }
  return { startedAt, tally: started, areServed: served.areServed, stop }
}
