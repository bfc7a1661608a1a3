// This module follows the client's log, and tells whether the users at the VIP get answers just now.

import type { OperationName } from '../../course/drills/schema.ts'
import type { Log } from './operation.ts'

/** These operations go to the brokers, and not through the VIP. */
export const isAtBroker = ({ name }: { readonly name: OperationName }): boolean => name === 'message' || name === 'call'

/** An answer that is overdue by this many milliseconds counts as missing, long before the client gives up. */
const overdueAfter = 1200

export interface ServedWatch {
  readonly note: Log
  /** Tells whether every kind of request has just had a good answer. Before the first answer, there is no result. */
  readonly areServed: () => boolean | undefined
}

export const createServedWatch = (slowness: number): ServedWatch => {
  const servedUntil = new Map<OperationName, number>()
  return {
    note: (entry) => {
      if (entry.entry !== 'operation' || entry.result === 'paused' || isAtBroker(entry)) return
      servedUntil.set(entry.name, entry.result === 'failed' ? 0 : Date.now() + entry.period + overdueAfter * slowness)
    },
    areServed: () => (servedUntil.size === 0 ? undefined : Math.min(...servedUntil.values()) > Date.now())
  }
}
