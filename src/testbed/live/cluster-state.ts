// This module reduces the answers of the live view to the small state from which the picture of the cluster is drawn.
// The answers are from different moments. Where they contradict each other, the newer answer counts, or nothing does.

import { type NodeName, nodeNames } from '../../base/topology.ts'
import type { ServiceState } from '../../i18n/subjects/picture.ts'
import type { PictureFacts } from '../../probes/live/live-system.ts'
import { getLiveSystem, queries, type SystemId, systemIds } from '../../probes/live/systems.ts'
import { type Picture, type PictureNode, type PictureService, pictureServices } from '../../render/picture/state.ts'
import { type Controller, isSetUp, listControllers, readMachineState, readServiceState } from './controller-state.ts'
import { type FencingState, readFencing } from './fencing-state.ts'
import { type LiveNode, type LiveState, readFacts, type VotingSystem, votingSystems } from './live-state.ts'
import { findMembership } from './sides.ts'

/** This service hangs on a running controller, or is stopped there although it runs on another controller. */
export interface Trouble {
  readonly node: NodeName
  readonly system: SystemId
  readonly isHung: boolean
  /** This name of a process shows the trouble. Another service may have processes of the same name. */
  readonly process: string | undefined
}

export interface ClusterState extends Omit<FencingState, 'awaited'> {
  readonly picture: Picture
  readonly votingSystem: VotingSystem
  /** HAProxy sends writes to these controllers, even if their databases are down. */
  readonly writers: readonly NodeName[]
  readonly troubles: readonly Trouble[]
  /** The evidence is taken from these answers, which are in the order of the controllers. */
  readonly answers: readonly (Pick<PictureFacts, 'awaitedFencing' | 'offline' | 'writers'> & {
    readonly vipLine: string | undefined
  })[]
}

/** These facts are not in the live view. The facts come from the code that causes faults or plays the users. */
export interface KnownState {
  readonly votingSystem?: VotingSystem
  /** The value is true if a controller should hold the VIP. */
  readonly hasVip?: boolean
  readonly frozen?: readonly NodeName[]
  readonly deadBmcs?: readonly NodeName[]
  readonly areUsersServed?: boolean | undefined
}

export const getNodeName = ({ number }: Pick<PictureNode, 'number'>): NodeName => `controller${number}` as NodeName

export const listHolders = ({ picture }: ClusterState): readonly NodeName[] =>
  picture.nodes.filter(({ holdsVip }) => holdsVip).map(getNodeName)

const findProcessName = (system: SystemId, { sample }: Controller): string | undefined =>
  sample?.machine.known.processes.find(({ name }) => getLiveSystem(system).processes.includes(name))?.name

const listTroubles = (controllers: readonly Controller[]): readonly Trouble[] =>
  controllers.flatMap((controller) =>
    systemIds.flatMap((system): Trouble | [] => {
      const { name: node, sample } = controller
      const kind = sample?.machine.services[system].kind
      const ownProcess = findProcessName(system, controller)
      if (kind === 'suspended') return { node, system, isHung: true, process: ownProcess }
      const elsewhere = controllers.find((other) => other.sample?.machine.services[system].kind === 'running')
      if (kind !== 'stopped' || elsewhere === undefined || sample?.machine.isWitness) return []
      return { node, system, isHung: false, process: ownProcess ? undefined : findProcessName(system, elsewhere) }
    })
  )

/** A holder that was asked before another controller got the VIP may have given the VIP up. */
const isPresentHolder = ({ node, sample }: Controller, all: readonly Controller[]): boolean => {
  const readTimes = (one: LiveNode) => (one.kind === 'answering' ? one.times : undefined)
  const { asked = Number.POSITIVE_INFINITY, vipSince = 0 } = readTimes(node) ?? {}
  const isOutdated = all.some((other) => (readTimes(other.node)?.vipSince ?? 0) > Math.max(asked, vipSince))
  return sample?.machine.holdsVip === true && !isOutdated
}

/** Lists a controller's resources from the newest report on its side, so that a moving resource never shows twice. */
const listResources = (own: Controller, side: readonly Controller[]): readonly string[] | undefined => {
  const askedAt = ({ node }: Controller): number =>
    (node.kind === 'answering' && node.askedAt.get('pacemaker.cluster')) || 0
  const [resources] = side
    .toSorted((one, other) => askedAt(other) - askedAt(one))
    .flatMap(({ name, lastSample }) => {
      const reported = readFacts('pacemaker', name, lastSample).resources
      return reported?.length ? [reported] : []
    })
  return resources?.flatMap(({ name, nodes }) => (nodes.includes(own.name) ? name : []))
}

/** The users' last answer may be older or newer than the last answers of the controllers. */
const readUsers = (areServed: boolean | undefined, serverCount: number): Picture['users'] => {
  if (areServed === undefined) return undefined
  if (!areServed) return 'unserved'
  return serverCount === 0 ? 'unknown' : serverCount === 1 ? 'served' : 'split'
}

/** @returns undefined before all controllers were asked, and while neither Corosync nor Galera is set up */
export const readClusterState = (liveState: LiveState, known: KnownState = {}): ClusterState | undefined => {
  const { events, at: now } = liveState
  const controllers = listControllers(liveState, known.frozen)
  const system = known.votingSystem ?? votingSystems.find((id) => controllers.some((one) => isSetUp(id, one)))
  // A witness may run no daemon that could be asked.
  const hasDaemon = ({ sample }: Controller): boolean =>
    queries.some((query) => sample?.machine.services[query.system].kind === 'running')
  const isUnasked = (one: Controller): boolean =>
    one.node.kind === 'unseen' ||
    (one.node.kind === 'answering' && one.node.askedAt.size === 0 && events.length === 0 && hasDaemon(one))
  if (system === undefined || controllers.some(isUnasked)) return undefined
  const ofPacemaker = controllers.map(({ name, sample }) => readFacts('pacemaker', name, sample))
  const { awaited, ...fencing } = readFencing(liveState, ofPacemaker)
  const machines = controllers.map((one) =>
    readMachineState(one, { system, now, isFenced: fencing.fenced.includes(one.name) })
  )
  const { sides, votes, returned } = findMembership(machines)
  const servers = controllers.filter((one) => isPresentHolder(one, controllers))
  const answers = controllers.map((one, index) => ({
    awaitedFencing: ofPacemaker[index]?.awaitedFencing ?? [],
    offline: ofPacemaker[index]?.offline ?? [],
    writers: (servers.includes(one) && readFacts('haproxy', one.name, one.sample).writers) || [],
    vipLine: one.sample?.machine.known.vipLine
  }))
  const writers = nodeNames.filter((name) => answers.some((one) => one.writers.some(({ node }) => node === name)))
  const nodes = controllers.map((controller, index): PictureNode => {
    const { name, lastSample } = controller
    const number = index + 1
    const state = returned.includes(number) ? 'joining' : (machines[index]?.state ?? 'silent')
    const readService = (service: PictureService): ServiceState | undefined => {
      const own = readServiceState(service, controller)
      if (service === 'pacemaker' && awaited.includes(name)) return 'unclean'
      return service === 'galera' && own === 'runs' && writers.includes(name) ? 'writes' : own
    }
    // A hung machine keeps its address and its processes.
    const side =
      sides.find((numbers) => numbers.includes(number)) ?? (state === 'hung' || votes.has(number) ? [number] : [])
    return {
      number,
      state,
      vote: votes.get(number),
      holdsVip: state === 'hung' ? lastSample?.machine.holdsVip === true : servers.includes(controller),
      isBeingFenced: awaited.includes(name),
      hasDeadBmc: known.deadBmcs?.includes(name) === true,
      services: Object.fromEntries(pictureServices.map((service) => [service, readService(service)])),
      resources: listResources(
        controller,
        controllers.filter((_, at) => side.includes(at + 1))
      )
    }
  })
  const hasVip =
    known.hasVip ??
    (controllers.some(({ lastSample }) => lastSample?.machine.holdsVip) ||
      events.some(({ change }) => change.kind === 'vip'))
  const mayHaveHolder =
    known.areUsersServed ||
    controllers.some(({ lastSample }, index) => nodes[index]?.state === 'silent' && lastSample?.machine.holdsVip)
  const withoutHolder = mayHaveHolder ? 'unknown' : 'free'
  const vip = nodes.some(({ holdsVip }) => holdsVip) ? 'held' : hasVip ? withoutHolder : undefined
  const users = readUsers(known.areUsersServed, servers.length)
  const troubles = listTroubles(controllers)
  return { picture: { nodes, sides, vip, users }, votingSystem: system, writers, troubles, answers, ...fencing }
}
