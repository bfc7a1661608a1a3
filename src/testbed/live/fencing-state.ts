// Fencing needs two witnesses, the BMC's history and Pacemaker, because experiments use the BMC, too.

import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { PictureFacts } from '../../probes/live/live-system.ts'
import type { LiveState } from './live-state.ts'

export interface FencingState {
  /** Pacemaker has switched these controllers off, and they have not booted since. */
  readonly fenced: readonly NodeName[]
  /** Pacemaker waits until these controllers are switched off. */
  readonly awaited: readonly NodeName[]
  /** Pacemaker tries in vain to switch these controllers off. */
  readonly unfenceable: readonly NodeName[]
}

/** Pacemaker goes on calling a controller unclean for this many milliseconds after the BMC has acted. */
const confirmationTime = 10_000

export const readFencing = ({ events, at: now }: LiveState, ofPacemaker: readonly PictureFacts[]): FencingState => {
  const isUnclean = (name: NodeName): boolean =>
    ofPacemaker.some(({ awaitedFencing }) => awaitedFencing?.includes(name))
  const hasResult = (name: NodeName, result: string): boolean =>
    ofPacemaker.some(({ lastFencing }) => lastFencing?.[name] === result)
  const findLastTime = (name: NodeName, kind: 'fenced' | 'booted'): number =>
    events.findLast(
      ({ nodes, change }) =>
        nodes.includes(name) && change.kind === kind && !('outcome' in change && change.outcome !== 'done')
    )?.at ?? Number.NEGATIVE_INFINITY
  const fenced = nodeNames.filter(
    (name) =>
      findLastTime(name, 'fenced') > findLastTime(name, 'booted') && (isUnclean(name) || hasResult(name, 'success'))
  )
  const awaited = nodeNames.filter((name) => isUnclean(name) && now - findLastTime(name, 'fenced') > confirmationTime)
  return { fenced, awaited, unfenceable: awaited.filter((name) => hasResult(name, 'failed')) }
}
