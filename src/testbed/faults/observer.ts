// This module follows the cluster and its users while a learner causes faults. All times are in milliseconds.

import type { NodeName } from '../../base/topology.ts'
import type { Language } from '../../i18n/messages.ts'
import { waitFor } from '../../progress/store/wait.ts'
import { listNodes } from '../../render/picture/state.ts'
import { type ClusterState, readClusterState } from '../live/cluster-state.ts'
import type { LiveCluster } from '../live/live.ts'
import { addMoment, type LearnerAction, type Moment, worksAsBefore } from './moments.ts'
import type { Users } from './users.ts'

export interface FaultReport {
  readonly moments: readonly Moment[]
  /** This state may be newer than the last moment, because a change with nothing to say makes no moment. */
  readonly present: ClusterState
  /** A cluster without a VIP has no users. */
  readonly outage: { readonly ms: number; readonly hasService: boolean } | undefined
  /** This value is known after the faults were taken away. */
  readonly hasRecovered?: boolean
}

export type ObservedCluster = Pick<LiveCluster, 'subscribe' | 'getState' | 'expectChange'>

export interface ObserverOptions {
  readonly live: ObservedCluster
  /** The cluster had this state before the first fault. */
  readonly before: ClusterState
  /** Any language tells whether there is something new to say. */
  readonly language: Language
  readonly slowness: number
  readonly onReport: (report: FaultReport) => void
}

/** Each daemon is asked twice within the calm time. */
const calm = { time: 2000, limit: 30_000 } as const

/** The users' state changes without news from the live view, so the state is also read this often. */
const pollInterval = 200

/** The engine says within this time why a machine has fallen silent. */
const explanationTime = 1000

export class FaultObserver {
  readonly #options: ObserverOptions
  users: Pick<Users, 'areServed' | 'measureOutage' | 'hasService'> | undefined
  deadBmcs: readonly NodeName[] = []
  /** The map has the time at which each machine was frozen. The live view needs seconds to be sure of that. */
  readonly frozenAt = new Map<NodeName, number>()
  #moments: readonly Moment[] = []
  #firstFaultAt = 0
  #stop: (() => void) | undefined

  constructor(options: ObserverOptions) {
    this.#options = options
  }

  readState(): ClusterState {
    const { live, before } = this.#options
    const liveState = live.getState()
    // A frozen machine does not hang any longer once it was fenced.
    const frozen = [...this.frozenAt].flatMap(([name, since]) => {
      const isFenced = liveState.events.some(
        ({ at, nodes, change }) =>
          at > since &&
          nodes.includes(name) &&
          (change.kind === 'fenced' ? change.outcome === 'done' : change.kind === 'booted')
      )
      return isFenced ? [] : name
    })
    const { votingSystem, hasVip } = before
    const known = { votingSystem, hasVip, frozen, deadBmcs: this.deadBmcs, areUsersServed: this.users?.areServed() }
    return readClusterState(liveState, known) ?? before
  }

  readReport(): FaultReport {
    const outage = this.users && { ms: this.users.measureOutage(), hasService: this.users.hasService }
    return { moments: this.#moments, present: this.readState(), outage }
  }

  hasRunningHolder(): boolean {
    return listNodes(this.readState().picture).some(({ holdsVip, state }) => holdsVip && state !== 'hung')
  }

  /** Tells whether the cluster has suffered from a fault, and works again. */
  hasHealed(): boolean {
    return this.#worksAsBefore() && this.#moments.some(({ state }) => !worksAsBefore(this.#options.before, state))
  }

  /** @param leastTime the least time of calm @returns false if the cluster is not as before within the limit */
  async waitUntilAsBefore(signal: AbortSignal, leastTime = 0): Promise<boolean> {
    const { live, slowness } = this.#options
    let calmSince = Date.now()
    const isCalm = async (): Promise<true | undefined> => {
      if (!this.#worksAsBefore()) calmSince = Date.now()
      return Date.now() - calmSince >= Math.max(calm.time * slowness, Math.min(leastTime, calm.limit / 2)) || undefined
    }
    live.expectChange()
    await waitFor(isCalm, { limit: calm.limit * slowness + leastTime, interval: pollInterval, signal })
    return this.#worksAsBefore()
  }

  /** Makes a moment of an action. The first fault begins the recording. */
  noteAction(action: LearnerAction): void {
    const { live } = this.#options
    if (this.#stop === undefined) {
      if (action === 'repair') return
      this.#firstFaultAt = Date.now()
      const unsubscribe = live.subscribe(() => this.#record())
      const timer = setInterval(() => this.#record(), pollInterval)
      this.#stop = () => {
        unsubscribe()
        clearInterval(timer)
      }
    }
    live.expectChange()
    this.#record(action)
  }

  stop(): void {
    this.#stop?.()
  }

  #worksAsBefore(): boolean {
    return worksAsBefore(this.#options.before, this.readState()) && this.users?.areServed() !== false
  }

  #record(action?: LearnerAction): void {
    const { live, language, onReport } = this.#options
    const isUnexplained = Object.values(live.getState().nodes).some(
      (node) => node.kind === 'silent' && node.machine === undefined && Date.now() - node.since < explanationTime
    )
    if (isUnexplained && action === undefined) return
    const moment = { at: Date.now() - this.#firstFaultAt, state: this.readState(), ...(action && { action }) }
    this.#moments = addMoment(this.#moments, moment, language)
    onReport(this.readReport())
  }
}
