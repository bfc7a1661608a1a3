// This module follows the cluster and its users while a learner causes faults. All times are in milliseconds.

import type { NodeName } from '../../base/topology.ts'
import { waitFor } from '../../progress/store/wait.ts'
import { type ClusterState, readClusterState } from '../live/cluster-state.ts'
import type { LiveCluster } from '../live/live.ts'
import { Chronicle, type Languages, type LearnerAction } from './chronicle.ts'
import { worksAsBefore } from './defects.ts'
import { createNoticeLog } from './notices.ts'
import type { FaultReport } from './report.ts'
import type { Users } from './users.ts'

export type ObservedCluster = Pick<LiveCluster, 'subscribe' | 'getState' | 'expectChange'>

export interface ObserverOptions {
  readonly live: ObservedCluster
  /** The cluster had this state before the first fault. */
  readonly before: ClusterState
  readonly languages: Languages
  readonly slowness: number
  readonly onReport: (report: FaultReport) => void
}

/** Each daemon is asked twice within the calm time. */
const calm = { time: 2000, limit: 30_000 } as const

/** The users' state changes without news from the live view, so the state is also read this often. */
const pollInterval = 200

/** The engine says within this time why a machine has fallen silent. */
const explanationTime = 1000

interface Recording {
  readonly note: (action?: LearnerAction) => void
  readonly readReport: () => FaultReport
  readonly stop: () => void
}

export class FaultObserver {
  readonly #options: ObserverOptions
  deadBmcs: readonly NodeName[] = []
  /** The map has the time at which each machine was frozen. The live view needs seconds to be sure of that. */
  readonly frozenAt = new Map<NodeName, number>()
  #users: Pick<Users, 'areServed'> | undefined
  #hasSuffered = false
  #recording: Recording | undefined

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
    const [votingSystem, hasVip] = [before.votingSystem, before.picture.vip !== undefined]
    const known = { votingSystem, hasVip, frozen, deadBmcs: this.deadBmcs, areUsersServed: this.#users?.areServed() }
    return readClusterState(liveState, known) ?? before
  }

  /** There is no report before the first fault. */
  readReport(): FaultReport | undefined {
    return this.#recording?.readReport()
  }

  hasRunningHolder(): boolean {
    return this.readState().picture.nodes.some(({ holdsVip, state }) => holdsVip && state !== 'hung')
  }

  /** Tells whether the cluster has suffered from a fault, and works again. */
  hasHealed(): boolean {
    return this.#hasSuffered && this.#worksAsBefore()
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

  /** Makes a step of a fault. The first fault begins the recording. */
  noteFault(fault: Exclude<LearnerAction, 'repair'>, users: Users, before: FaultReport['before']): void {
    this.#users = users
    this.#recording ??= this.#record(users, before)
    this.#options.live.expectChange()
    this.#recording.note(fault)
  }

  noteRepair(): void {
    this.#options.live.expectChange()
    this.#recording?.note('repair')
  }

  stop(): void {
    this.#recording?.stop()
  }

  #worksAsBefore(): boolean {
    return worksAsBefore(this.#options.before, this.readState()) && this.#users?.areServed() !== false
  }

  #record({ tally, startedAt }: Users, before: FaultReport['before']): Recording {
    const { live, languages, onReport } = this.#options
    const chronicle = new Chronicle(languages)
    const logNotices = createNoticeLog((entry) => tally.add(entry), languages)
    // The mark of the fault drops the earlier events.
    logNotices(live.getState())
    tally.add({ entry: 'mark', at: Date.now(), name: 'fault' })
    const readReport = (state = this.readState()): FaultReport => {
      const present = { ...chronicle.describePresent(Date.now(), state), at: Date.now() - startedAt }
      return { steps: [...tally.steps], present, state, timeline: tally.timeline, before }
    }
    const note = (action?: LearnerAction): void => {
      const isUnexplained = Object.values(live.getState().nodes).some(
        (node) => node.kind === 'silent' && node.machine === undefined && Date.now() - node.since < explanationTime
      )
      if (isUnexplained && action === undefined) return
      logNotices(live.getState())
      const state = this.readState()
      this.#hasSuffered ||= !worksAsBefore(this.#options.before, state)
      const step = chronicle.note(Date.now(), state, action)
      if (step !== undefined) tally.add({ entry: 'step', ...step })
      onReport(readReport(state))
    }
    const unsubscribe = live.subscribe(() => note())
    const timer = setInterval(() => note(), pollInterval)
    const stop = (): void => {
      unsubscribe()
      clearInterval(timer)
    }
    return { note, readReport, stop }
  }
}
