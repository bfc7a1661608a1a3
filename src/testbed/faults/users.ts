// This module lets the client of the drills play the users at the VIP while a learner causes faults.

import { getCountedSpan, measureOutage } from '../../checks/outages/outage.ts'
import { Tally } from '../../checks/outages/tally.ts'
import { fillClientSettings } from '../../course/drills/drills.ts'
import { loadDrills } from '../../course/drills/read.ts'
import type { OperationName } from '../../course/drills/schema.ts'
import { getSlowness, type Testbed } from '../../progress/store/testbed.ts'
import type { Study } from '../../progress/study/build-study.ts'
import { attemptOperation, createOperations, runClient } from '../client/client.ts'
import { dropRows } from '../client/database.ts'
import { createKnockOperation } from '../client/knock.ts'
import type { Log, Operation } from '../client/operation.ts'

export interface Users {
  /** Tells whether every kind of request has had a good answer just now. */
  readonly areServed: () => boolean
  /** Returns the time without good answers so far, in milliseconds. */
  readonly measureOutage: () => number
  /** The value is true if a service answers at the VIP. Otherwise the users only test the address. */
  readonly hasService: boolean
  /** Ends the client, and removes its table. */
  readonly stop: () => Promise<void>
}

/** The other operations would leave queues behind, and no rollback follows here. */
const usedOperations = ['row', 'api', 'login'] as const

/** An answer that is overdue by this many milliseconds counts as missing, long before the client gives up. */
const overdueAfter = 1200

/** @param hasRunningHolder the kernel of a frozen container still answers a knock, although a hung server would not */
export const startUsers = async (testbed: Testbed, study: Study, hasRunningHolder: () => boolean): Promise<Users> => {
  const { topology } = testbed.controllers.identity
  const slowness = getSlowness(testbed)
  const { common } = await loadDrills(study.course)
  const settings = common && fillClientSettings(common, study.values)
  const all = settings && createOperations(settings, topology, () => undefined)
  const operations = new Map<OperationName, Operation>()
  await Promise.all(
    usedOperations.map(async (name) => {
      if (all && (await attemptOperation(all[name], slowness)) === undefined) operations.set(name, all[name])
    })
  )
  const hasService = operations.size > 0
  if (!hasService) operations.set('connect', createKnockOperation(topology.vip, hasRunningHolder))

  const startedAt = Date.now()
  const tally = new Tally(startedAt, [...operations.keys()])
  const servedUntil = new Map(
    [...operations].map(([name, { period }]) => [name, startedAt + period + overdueAfter * slowness])
  )
  const log: Log = (entry) => {
    tally.add(entry)
    if (entry.entry !== 'operation' || entry.result === 'paused') return
    servedUntil.set(entry.name, entry.result === 'failed' ? 0 : Date.now() + entry.period + overdueAfter * slowness)
  }
  const stopping = new AbortController()
  const running = runClient(operations, { log, slowness, signal: stopping.signal })
  return {
    hasService,
    areServed: () => Math.min(...servedUntil.values()) > Date.now(),
    measureOutage: () => {
      const { timeline } = tally
      return measureOutage(timeline.tracks, ...getCountedSpan(timeline))
    },
    stop: async () => {
      stopping.abort()
      await running
      if (settings && operations.has('row')) await dropRows(settings.database, topology.vip)
    }
  }
}
