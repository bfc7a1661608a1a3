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
  /** With `asked`, another node has called this node's BMC. With `failed`, the BMC has not answered. */
  readonly fence?: 'asked' | 'failed' | undefined
  /** This node counts these nodes as members, including itself. */
  readonly members: readonly number[]
  /** These members are lost, and no BMC has confirmed that they are off. Without fencing, the list is empty. */
  readonly unclean: readonly number[]
}

export interface World {
  readonly settings: Settings
  readonly nodes: readonly ModelNode[]
  /** The network is cut between this node and the next node. */
  readonly cutAfter?: number | undefined
}

/** A fault is an action of the learner. */
export type Fault =
  { readonly kind: 'cut' | 'hang' | 'switch-off' | 'break-bmc'; readonly node: number } | { readonly kind: 'repair' }

/** A reaction is a step that the cluster takes by itself. `side` has the members that act. */
export type Reaction =
  | { readonly kind: 'count' }
  | {
      readonly kind: 'release' | 'stop-second' | 'take' | 'ask-bmc'
      readonly node: number
      readonly side: readonly number[]
    }
  | { readonly kind: 'fenced' | 'fence-failed'; readonly node: number }

export const countMajority = (nodes: number): number => Math.floor(nodes / 2) + 1

/** Creates a healthy cluster, in which the first node has the VIP. */
export const createWorld = (settings: Settings): World => {
  const members = Array.from({ length: settings.nodes }, (_, index) => index + 1)
  const healthy = { state: 'running', hasDeadBmc: false, members, unclean: [] } as const
  return { settings, nodes: members.map((number) => ({ ...healthy, number, holdsVip: number === 1 })) }
}

const changeNodes = (world: World, change: (node: ModelNode) => Partial<ModelNode> | false): World => ({
  ...world,
  nodes: world.nodes.map((node) => ({ ...node, ...change(node) }))
})

const changeNode = (world: World, number: number, change: Partial<ModelNode>): World =>
  changeNodes(world, (node) => node.number === number && change)

const switchedOff = { state: 'off', holdsVip: false, members: [], unclean: [] } as const

/** Lists the nodes on each side of the cut, including the nodes that do not run. */
export const listSides = ({ nodes, cutAfter }: World): readonly (readonly ModelNode[])[] =>
  cutAfter === undefined ? [nodes] : [nodes.slice(0, cutAfter), nodes.slice(cutAfter)]

const isRunning = ({ state }: ModelNode): boolean => state === 'running'

/** Lists the groups of nodes that hear each other, the largest group first. */
export const listPartitions = (world: World): readonly (readonly ModelNode[])[] =>
  listSides(world)
    .map((side) => side.filter(isRunning))
    .filter((side) => side.length > 0)
    .toSorted((one, other) => other.length - one.length)

const listNumbers = (nodes: readonly ModelNode[]): readonly number[] => nodes.map(({ number }) => number)

export const applyFault = (world: World, fault: Fault): World => {
  switch (fault.kind) {
    case 'cut':
      return { ...world, cutAfter: fault.node }
    case 'hang':
      return changeNodes(world, (node) => node.number === fault.node && isRunning(node) && { state: 'hung' })
    case 'switch-off':
      return changeNode(world, fault.node, switchedOff)
    case 'break-bmc':
      return changeNode(world, fault.node, { hasDeadBmc: true })
    case 'repair':
      return changeNodes({ ...world, cutAfter: undefined }, () => ({
        state: 'running',
        hasDeadBmc: false,
        fence: undefined
      }))
  }
}

const listReactionsOf = ({ settings, nodes }: World, partition: readonly ModelNode[]): readonly Reaction[] => {
  const side = listNumbers(partition)
  const [holder, ...secondHolders] = partition.filter(({ holdsVip }) => holdsVip)
  const mayAct = side.length >= settings.quorum || settings.policy === 'ignore'
  const stops = secondHolders.map(({ number }): Reaction => ({ kind: 'stop-second', node: number, side }))
  if (!mayAct) return holder && settings.policy === 'stop' ? [{ kind: 'release', node: holder.number, side }] : stops
  const unclean = nodes.filter(({ number }) => partition.some((member) => member.unclean.includes(number)))
  const asks = unclean.flatMap(({ number, fence }): Reaction | [] =>
    fence ? [] : { kind: 'ask-bmc', node: number, side }
  )
  const takes =
    holder || unclean.length > 0 ? [] : side.slice(-1).map((node): Reaction => ({ kind: 'take', node, side }))
  return [...asks, ...stops, ...takes]
}

/** The model takes the first possible kind of reaction in this order. Real controllers have shown the order. */
const usualOrder: readonly Reaction['kind'][] = ['take', 'release', 'fenced', 'fence-failed', 'ask-bmc', 'stop-second']

/** Lists the possible next reactions, the usual reaction first. The sides of a cut do not wait for each other. */
export const listReactions = (world: World): readonly Reaction[] => {
  const partitions = listPartitions(world)
  const hasCounted = (partition: readonly ModelNode[]): boolean =>
    partition.every(({ members }) => members.join() === listNumbers(partition).join())
  const answers = world.nodes.flatMap(({ number, fence, hasDeadBmc }): Reaction | [] =>
    fence === 'asked' ? { kind: hasDeadBmc ? 'fence-failed' : 'fenced', node: number } : []
  )
  if (!partitions.every(hasCounted)) return [...answers, { kind: 'count' }]
  return [...answers, ...partitions.flatMap((partition) => listReactionsOf(world, partition))].toSorted(
    (one, other) => usualOrder.indexOf(one.kind) - usualOrder.indexOf(other.kind)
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
    case 'stop-second':
      return changeNode(world, reaction.node, { holdsVip: false })
    case 'ask-bmc':
      return changeNode(world, reaction.node, { fence: 'asked' })
    case 'fence-failed':
      return changeNode(world, reaction.node, { fence: 'failed' })
    case 'fenced': {
      const without = (numbers: readonly number[]): readonly number[] => numbers.filter((one) => one !== reaction.node)
      const known = changeNodes(world, ({ members, unclean }) => ({
        members: without(members),
        unclean: without(unclean)
      }))
      return changeNode(known, reaction.node, { ...switchedOff, fence: undefined })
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
