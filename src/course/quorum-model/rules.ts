// This module models Corosync's quorum and Pacemaker's fencing, with the VIP as the only resource. The model knows the
// order of steps, but no times.

export const policies = ['stop', 'freeze', 'ignore'] as const

export const nodeLimits = { min: 2, max: 7 } as const

export interface Settings {
  readonly nodes: number
  /** A side needs this many votes. Corosync takes the majority, but the model also shows what other values do. */
  readonly quorum: number
  /** The policy is Pacemaker's `no-quorum-policy`. */
  readonly policy: (typeof policies)[number]
  readonly fencing: boolean
}

/** Nodes are numbered from 1. */
export interface ModelNode {
  readonly number: number
  readonly state: 'running' | 'hung' | 'off'
  readonly holdsVip: boolean
  readonly hasDeadBmc: boolean
  /** The nodes `by` have called this node's BMC. If the call `hasFailed`, the BMC has not answered. */
  readonly fence?: { readonly by: readonly number[]; readonly hasFailed: boolean } | undefined
  /** This node counts these nodes as members, including itself. */
  readonly members: readonly number[]
  /** These members are lost, and no BMC has confirmed that they are off. Without fencing, the list is empty. */
  readonly unclean: readonly number[]
}

export interface World {
  readonly settings: Settings
  readonly nodes: readonly ModelNode[]
  /** The network is cut between each of these nodes and its next node. */
  readonly cuts: readonly number[]
  /** Since the last fault, two sides have asked for each other's fencing at the same time. */
  readonly hadRace: boolean
}

/** A fault is an action of the learner. */
export type Fault =
  { readonly kind: 'cut' | 'hang' | 'switch-off' | 'break-bmc'; readonly node: number } | { readonly kind: 'repair' }

/** A reaction is a step that the cluster takes by itself. `side` has the members that act. */
export type Reaction =
  | { readonly kind: 'count' }
  | { readonly kind: 'release' | 'take'; readonly node: number; readonly side: readonly number[] }
  | { readonly kind: 'stop-all' | 'ask-bmc'; readonly nodes: readonly number[]; readonly side: readonly number[] }
  | { readonly kind: 'fenced' | 'fence-failed'; readonly node: number }

export const countMajority = (nodes: number): number => Math.floor(nodes / 2) + 1

/** Creates a healthy cluster, in which the first node has the VIP. */
export const createWorld = (settings: Settings): World => {
  const members = Array.from({ length: settings.nodes }, (_, index) => index + 1)
  const healthy = { state: 'running', hasDeadBmc: false, members, unclean: [] } as const
  const nodes = members.map((number) => ({ ...healthy, number, holdsVip: number === 1 }))
  return { settings, nodes, cuts: [], hadRace: false }
}

const changeNodes = (world: World, change: (node: ModelNode) => Partial<ModelNode> | false): World => ({
  ...world,
  nodes: world.nodes.map((node) => ({ ...node, ...change(node) }))
})

const changeNode = (world: World, number: number, change: Partial<ModelNode>): World =>
  changeNodes(world, (node) => node.number === number && change)

const switchedOff = { state: 'off', holdsVip: false, members: [], unclean: [] } as const

const isRunning = ({ state }: ModelNode): boolean => state === 'running'

/** Lists the groups of nodes that hear each other, the largest group first. */
export const listPartitions = ({ nodes, cuts }: World): readonly (readonly ModelNode[])[] => {
  const countCutsBefore = ({ number }: ModelNode): number => cuts.filter((cut) => cut < number).length
  return [...Map.groupBy(nodes.filter(isRunning), countCutsBefore).values()].toSorted(
    (one, other) => other.length - one.length
  )
}

export const countQuorums = (world: World): number =>
  listPartitions(world).filter(({ length }) => length >= world.settings.quorum).length

export const listNumbers = (nodes: readonly ModelNode[]): readonly number[] => nodes.map(({ number }) => number)

/** A call of a BMC ends when none of its callers runs any longer. */
const dropOrphanedCalls = (world: World): World => {
  const running = listNumbers(world.nodes.filter(isRunning))
  return changeNodes(
    world,
    ({ fence }) => !fence?.by.some((caller) => running.includes(caller)) && { fence: undefined }
  )
}

export const applyFault = (before: World, fault: Fault): World => {
  const world = { ...before, hadRace: false }
  switch (fault.kind) {
    case 'cut':
      return { ...world, cuts: [...world.cuts, fault.node] }
    case 'hang':
      return dropOrphanedCalls(
        changeNodes(world, (node) => node.number === fault.node && isRunning(node) && { state: 'hung' })
      )
    case 'switch-off':
      return dropOrphanedCalls(changeNode(world, fault.node, switchedOff))
    case 'break-bmc':
      return changeNode(world, fault.node, { hasDeadBmc: true })
    case 'repair':
      return changeNodes({ ...world, cuts: [] }, () => ({
        state: 'running',
        hasDeadBmc: false,
        fence: undefined
      }))
  }
}

const listReactionsOf = ({ settings, nodes }: World, partition: readonly ModelNode[]): readonly Reaction[] => {
  const side = listNumbers(partition)
  const holders = listNumbers(partition.filter(({ holdsVip }) => holdsVip))
  const mayAct = side.length >= settings.quorum || settings.policy === 'ignore'
  // By default (`multiple-active=stop_start`), Pacemaker stops every copy, and then starts one.
  const stops: readonly Reaction[] = holders.length > 1 ? [{ kind: 'stop-all', nodes: holders, side }] : []
  if (!mayAct) return settings.policy === 'stop' ? holders.map((node) => ({ kind: 'release', node, side })) : stops
  const unclean = nodes.filter(({ number }) => partition.some((member) => member.unclean.includes(number)))
  const unasked = listNumbers(unclean.filter(({ fence }) => fence === undefined))
  const asks: readonly Reaction[] = unasked.length > 0 ? [{ kind: 'ask-bmc', nodes: unasked, side }] : []
  const takes =
    holders.length + unclean.length > 0 ? [] : side.slice(-1).map((node): Reaction => ({ kind: 'take', node, side }))
  return [...asks, ...stops, ...takes]
}

/**
 * The model takes the first possible kind of reaction in this order. Real controllers have shown the order. Every side
 * that may fence asks before the first BMC answers.
 */
const usualOrder: readonly Reaction['kind'][] = ['take', 'release', 'ask-bmc', 'fenced', 'stop-all']

/** Lists the possible next reactions, the usual reaction first. The sides of a cut do not wait for each other. */
export const listReactions = (world: World): readonly Reaction[] => {
  const partitions = listPartitions(world)
  const hasCounted = (partition: readonly ModelNode[]): boolean =>
    partition.every(({ members }) => members.join() === listNumbers(partition).join())
  // Chance decides a race. The model lets the larger side be faster.
  const answers = world.nodes
    .toSorted((one, other) => (other.fence?.by.length ?? 0) - (one.fence?.by.length ?? 0))
    .flatMap(({ number, fence, hasDeadBmc }): Reaction | [] =>
      fence?.hasFailed === false ? { kind: hasDeadBmc ? 'fence-failed' : 'fenced', node: number } : []
    )
  if (!partitions.every(hasCounted)) return [...answers, { kind: 'count' }]
  const rank = ({ kind }: Reaction): number => usualOrder.indexOf(kind === 'fence-failed' ? 'fenced' : kind)
  return [...answers, ...partitions.flatMap((partition) => listReactionsOf(world, partition))].toSorted(
    (one, other) => rank(one) - rank(other)
  )
}

const countMembers = (world: World, node: ModelNode): Partial<ModelNode> | false => {
  const partition = listPartitions(world).find((nodes) => nodes.includes(node))
  if (partition === undefined) return false
  const members = listNumbers(partition)
  // After a boot, a node knows no other node. Pacemaker then fences the silent nodes (`startup-fencing`).
  const known = node.members.length === 0 ? listNumbers(world.nodes) : [...node.unclean, ...node.members]
  const lost = [...new Set(known)].filter((number) => !members.includes(number))
  return { members, unclean: world.settings.fencing ? lost : [] }
}

export const applyReaction = (world: World, reaction: Reaction): World => {
  switch (reaction.kind) {
    case 'count':
      return changeNodes(world, (node) => countMembers(world, node))
    case 'take':
      return changeNode(world, reaction.node, { holdsVip: true })
    case 'release':
      return changeNode(world, reaction.node, { holdsVip: false })
    case 'stop-all':
      return changeNodes(world, ({ number }) => reaction.nodes.includes(number) && { holdsVip: false })
    case 'ask-bmc': {
      const { nodes, side: by } = reaction
      const isRace = world.nodes.some(
        ({ number, fence }) => by.includes(number) && fence?.by.some((caller) => nodes.includes(caller))
      )
      const asked = changeNodes(world, ({ number }) => nodes.includes(number) && { fence: { by, hasFailed: false } })
      return { ...asked, hadRace: world.hadRace || isRace }
    }
    case 'fence-failed':
      return changeNodes(
        world,
        ({ number, fence }) =>
          number === reaction.node && fence !== undefined && { fence: { ...fence, hasFailed: true } }
      )
    case 'fenced': {
      const without = (numbers: readonly number[]): readonly number[] => numbers.filter((one) => one !== reaction.node)
      const known = changeNodes(world, ({ members, unclean }) => ({
        members: without(members),
        unclean: without(unclean)
      }))
      return dropOrphanedCalls(changeNode(known, reaction.node, { ...switchedOff, fence: undefined }))
    }
  }
}

/** A moment has the last step, and the world after that step. */
export interface Moment {
  readonly step: Fault | Reaction | { readonly kind: 'start' }
  readonly world: World
}

/** Plays a fault and all reactions to the fault, with one moment for each step. */
export const playFault = (before: World, fault: Fault): readonly Moment[] => {
  let world = applyFault(before, fault)
  const moments: Moment[] = [{ step: fault, world }]
  for (let [step] = listReactions(world); step !== undefined; [step] = listReactions(world)) {
    world = applyReaction(world, step)
    moments.push({ step, world })
  }
  return moments
}
