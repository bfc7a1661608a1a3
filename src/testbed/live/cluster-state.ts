// This module reduces the answers of the live view to the small state from which the picture of the cluster is drawn.

import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { PictureFacts } from '../../probes/live/live-system.ts'
import { keepParsedAnswers, type Sample } from '../../probes/live/sample.ts'
import { getLiveSystem, type SystemId, systemIds } from '../../probes/live/systems.ts'
import type { Picture, PictureNode, PictureSide } from '../../render/picture/state.ts'
import type { LiveNode, LiveNodes, LiveState } from './live-state.ts'

/** The picture can show the votes of these systems. The first system that is set up counts. */
const votingSystems = ['corosync', 'galera'] as const

/** This service hangs on a running controller, or is stopped there although it runs on another controller. */
export interface Trouble {
  readonly node: NodeName
  readonly system: SystemId
  readonly isHung: boolean
}

export interface ClusterState {
  readonly picture: Picture
  readonly votingSystem: (typeof votingSystems)[number]
  /** The value is true if a controller should hold the VIP. */
  readonly hasVip: boolean
  /** HAProxy sends writes to these controllers, even if their databases are down. */
  readonly writers: readonly NodeName[]
  /** Pacemaker has switched these controllers off, and they have not booted since. */
  readonly fenced: readonly NodeName[]
  /** Pacemaker tries in vain to switch these controllers off. */
  readonly unfenceable: readonly NodeName[]
  readonly troubles: readonly Trouble[]
}

/** These facts are not in the live view. The facts come from the code that causes faults or plays the users. */
export interface KnownState extends Partial<Pick<ClusterState, 'votingSystem' | 'hasVip'>> {
  readonly frozen?: readonly NodeName[]
  readonly deadBmcs?: readonly NodeName[]
  readonly areUsersServed?: boolean | undefined
}

export const getNodeName = ({ number }: PictureNode): NodeName => `controller${number}` as NodeName

export const listHolders = ({ picture }: ClusterState): readonly NodeName[] =>
  picture.sides.flatMap(({ nodes }) => nodes.filter(({ holdsVip }) => holdsVip).map(getNodeName)).toSorted()

const readFacts = (system: SystemId, sample: Sample | undefined): PictureFacts =>
  (sample && getLiveSystem(system).picture?.(keepParsedAnswers(sample.answers[system]))) ?? {}

const findLastSample = (node: LiveNode): Sample | undefined =>
  node.kind === 'unseen' ? undefined : (node.kind === 'answering' && node.steadySample) || node.sample

/** A controller that is frozen for a snapshot goes on as before, so its last answer still counts. */
const findPresentSample = (node: LiveNode): Sample | undefined =>
  node.kind === 'silent' && !node.isSaving ? undefined : findLastSample(node)

const chooseVotingSystem = (samples: readonly (Sample | undefined)[]): KnownState['votingSystem'] => {
  const isSetUp = (system: SystemId): boolean => samples.some((sample) => readFacts(system, sample).isSetUp)
  // After `corosync-quorumtool -e 1`, only Pacemaker still knows the other members.
  return votingSystems.find((system) => isSetUp(system) || (system === 'corosync' && isSetUp('pacemaker')))
}

const readDatabase = (sample: Sample | undefined, isWriter: boolean): PictureNode['database'] => {
  if (sample === undefined || sample.machine.services.galera.kind === 'absent') return undefined
  const { servesClients } = readFacts('galera', sample)
  if (servesClients) return isWriter ? 'writes' : 'ready'
  return sample.machine.services.galera.kind === 'running' ? 'waits' : 'down'
}

type Vote = NonNullable<PictureFacts['vote']>

/**
 * Finds which of three controllers hear each other, from their counts. A member is alone if it counts one vote, if both
 * other members count two votes, or if it is being fenced. Controllers without a vote join the side of the others.
 */
const groupSides = (nodes: readonly PictureNode[], votes: readonly (Vote | undefined)[]): readonly PictureSide[] => {
  const hasPair = votes.filter((vote) => vote?.votes === 2).length === 2
  const isAlone = ({ number, isBeingFenced }: PictureNode): boolean => {
    const count = votes[number - 1]?.votes
    return count !== undefined && (isBeingFenced || (hasPair ? count !== 2 : count === 1))
  }
  const voters = nodes.filter(({ number }) => votes[number - 1] !== undefined)
  const main = voters.find((node) => !isAlone(node)) ?? voters[0]
  return [...Map.groupBy(nodes, (node) => (isAlone(node) ? node : main)).values()].map((members) => {
    // The members are asked at different moments, so the count that fits the side best is the newest count.
    const counts = members.flatMap(({ number }) => votes[number - 1] ?? [])
    const vote = counts.find((count) => count.votes === counts.length) ?? counts[0]
    return { nodes: members, votes: 0, hasQuorum: false, ...vote }
  })
}

const listTroubles = (samples: readonly (Sample | undefined)[]): readonly Trouble[] =>
  nodeNames.flatMap((node, index) =>
    systemIds.flatMap((system): Trouble | [] => {
      const kind = samples[index]?.machine.services[system].kind
      const runsElsewhere = samples.some((sample) => sample?.machine.services[system].kind === 'running')
      return kind === 'suspended' || (kind === 'stopped' && runsElsewhere)
        ? { node, system, isHung: kind === 'suspended' }
        : []
    })
  )

/** The controllers are asked at different moments. A holder asked before another got the VIP may have given it up. */
const isFormerHolder = (nodes: LiveNodes, name: NodeName): boolean => {
  const readTimes = (node: LiveNode) => (node.kind === 'answering' ? node.times : undefined)
  const { asked = Number.POSITIVE_INFINITY, vipSince = 0 } = readTimes(nodes[name]) ?? {}
  return Object.values(nodes).some((other) => (readTimes(other)?.vipSince ?? 0) > Math.max(asked, vipSince))
}

/** Pacemaker goes on calling a controller unclean for this many milliseconds after the BMC has acted. */
const confirmationTime = 10_000

const readFencing = (
  { events, at: now }: LiveState,
  ofPacemaker: readonly PictureFacts[]
): Pick<ClusterState, 'fenced' | 'unfenceable'> & { readonly awaited: readonly NodeName[] } => {
  const isUnclean = (name: NodeName): boolean =>
    ofPacemaker.some(({ awaitedFencing }) => awaitedFencing?.includes(name))
  const hasResult = (name: NodeName, result: string): boolean =>
    ofPacemaker.some(({ lastFencing }) => lastFencing?.[name] === result)
  const findLastTime = (name: NodeName, kind: 'fenced' | 'booted'): number =>
    events.findLast(
      ({ nodes, change }) =>
        nodes.includes(name) && change.kind === kind && !('outcome' in change && change.outcome !== 'done')
    )?.at ?? Number.NEGATIVE_INFINITY
  // The BMC's history alone would not do, because experiments switch controllers off through the BMC, too.
  const fenced = nodeNames.filter(
    (name) =>
      findLastTime(name, 'fenced') > findLastTime(name, 'booted') && (isUnclean(name) || hasResult(name, 'success'))
  )
  const awaited = nodeNames.filter((name) => isUnclean(name) && now - findLastTime(name, 'fenced') > confirmationTime)
  return { fenced, awaited, unfenceable: awaited.filter((name) => hasResult(name, 'failed')) }
}

/** @returns undefined before all controllers were asked, and while neither Corosync nor Galera is set up */
export const readClusterState = (liveState: LiveState, known: KnownState = {}): ClusterState | undefined => {
  const { events } = liveState
  const lastSamples = nodeNames.map((name) => findLastSample(liveState.nodes[name]))
  const votingSystem = known.votingSystem ?? chooseVotingSystem(lastSamples)
  const isUnasked = (node: LiveNode): boolean =>
    node.kind === 'unseen' || (node.kind === 'answering' && node.askedAt.size === 0 && events.length === 0)
  if (votingSystem === undefined || Object.values(liveState.nodes).some(isUnasked)) return undefined
  const samples = nodeNames.map((name) =>
    known.frozen?.includes(name) ? undefined : findPresentSample(liveState.nodes[name])
  )
  const votes = samples.map((sample) => readFacts(votingSystem, sample).vote)
  const { fenced, awaited, unfenceable } = readFencing(
    liveState,
    samples.map((sample) => readFacts('pacemaker', sample))
  )
  const holderSamples = nodeNames.map((name, index) =>
    samples[index]?.machine.holdsVip && !isFormerHolder(liveState.nodes, name) ? samples[index] : undefined
  )
  const writers = nodeNames.filter((name) =>
    holderSamples.some((sample) => readFacts('haproxy', sample).writers?.includes(name))
  )
  const readState = (name: NodeName, index: number): PictureNode['state'] => {
    const [node, sample] = [liveState.nodes[name], samples[index]]
    if (sample !== undefined)
      return votes[index] ? 'running' : sample.machine.services[votingSystem].kind === 'suspended' ? 'hung' : 'outside'
    const machine = node.kind === 'silent' ? node.machine : 'frozen'
    if (machine === 'stopped' || machine === 'absent' || fenced.includes(name)) return 'off'
    return machine === 'frozen' || known.frozen?.includes(name) ? 'hung' : 'silent'
  }
  const nodes = nodeNames.map((name, index): PictureNode => {
    const state = readState(name, index)
    return {
      number: index + 1,
      state,
      // The kernel of a hung machine keeps the address.
      holdsVip: (state === 'hung' ? lastSamples : holderSamples)[index]?.machine.holdsVip === true,
      isBeingFenced: awaited.includes(name),
      hasDeadBmc: known.deadBmcs?.includes(name) === true,
      database: readDatabase(samples[index], writers.includes(name))
    }
  })
  const hasTwoServers = holderSamples.filter((sample) => sample !== undefined).length > 1
  const users = known.areUsersServed === undefined ? undefined : known.areUsersServed ? 'served' : 'unserved'
  return {
    picture: { sides: groupSides(nodes, votes), users: users === 'served' && hasTwoServers ? 'split' : users },
    votingSystem,
    hasVip:
      known.hasVip ??
      (lastSamples.some((sample) => sample?.machine.holdsVip) || events.some(({ change }) => change.kind === 'vip')),
    writers,
    fenced,
    unfenceable,
    troubles: listTroubles(samples)
  }
}
