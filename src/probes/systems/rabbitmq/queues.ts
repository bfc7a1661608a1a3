import type { Policy, Queue } from './broker.ts'

export interface QueueFacts {
  /** These queues are durable, and not exclusive to one connection. */
  readonly queues: readonly string[]
  readonly quorumQueues: readonly string[]
  /** These queues have a complete copy on every member of the cluster. */
  readonly replicatedQueues: readonly string[]
  /** These classic queues have no mirrors. */
  readonly singleQueues: readonly string[]
  /** These classic queues have an unsynchronised mirror. */
  readonly unsynchronisedQueues: readonly string[]
  /** These quorum queues lack a replica on some member of the cluster. */
  readonly incompleteQueues: readonly string[]
  /** An entry has the form `QUEUE on NODE`. */
  readonly leaders: readonly string[]
}

/** Sorts the queues of a cluster by their replicas. */
export const readQueues = (all: readonly Queue[], members: readonly string[]): QueueFacts => {
  const queues = all.filter(({ durable, exclusive }) => durable && !exclusive)
  const names = (which: (queue: Queue) => boolean): readonly string[] =>
    queues
      .filter(which)
      .map(({ name }) => name)
      .sort()
  const onAll = (nodes: readonly string[]): boolean => members.every((member) => nodes.includes(member))
  const isClassic = ({ kind }: Queue): boolean => kind === 'rabbit_classic_queue'
  const isMirrored = (queue: Queue): boolean => isClassic(queue) && queue.members.length > 1
  const isReplicated = (queue: Queue): boolean => members.length > 1 && onAll(queue.synchronised)
  // An experiment that has failed may be unable to delete its own queues.
  const isLearners = ({ name }: Queue): boolean => !name.startsWith('quorate.')
  return {
    queues: names(() => true),
    quorumQueues: names(({ kind }) => kind === 'rabbit_quorum_queue'),
    replicatedQueues: names(isReplicated),
    singleQueues: names((queue) => isLearners(queue) && isClassic(queue) && !isMirrored(queue)),
    unsynchronisedQueues: names(
      (queue) => isMirrored(queue) && queue.members.some((node) => !queue.synchronised.includes(node))
    ),
    incompleteQueues: names((queue) => isLearners(queue) && !isClassic(queue) && !onAll(queue.members)),
    leaders: queues.map(({ name, leader }) => `${name} on ${leader}`).sort()
  }
}

/** Services get one of these kinds of queue when they declare a durable queue. The best kind comes first. */
export const serviceQueueWords = ['quorum', 'mirrored', 'late-mirrors', 'single', 'contradictory'] as const

/** A policy has this effect on classic queues. New mirrors are empty unless they are synchronised automatically. */
export type Mirroring = 'none' | 'empty' | 'synchronised'

/**
 * A service that asks for quorum queues gets them, unless it also asks for mirrored ones: then it does not start. If it
 * asks for neither, a policy decides.
 */
export const classifyServiceQueues = (
  asked: { readonly quorum: boolean; readonly mirrors: boolean },
  mirroring: Mirroring
): (typeof serviceQueueWords)[number] => {
  if (asked.quorum) return asked.mirrors ? 'contradictory' : 'quorum'
  return ({ none: 'single', empty: 'late-mirrors', synchronised: 'mirrored' } as const)[mirroring]
}

/** OpenStack services have a queue of this name. A policy that excludes fanout and reply queues still matches it. */
const serviceQueue = 'conductor'

/** Finds the policy that applies to a queue, which is the matching policy with the highest priority. */
const findPolicy = (
  policies: readonly Policy[],
  queue: Pick<Queue, 'vhost' | 'name'>,
  kinds: readonly string[]
): Policy | undefined =>
  policies
    .filter(
      ({ vhost, to, pattern }) =>
        vhost === queue.vhost && ['all', 'queues', ...kinds].includes(to) && matches(pattern, queue.name)
    )
    .sort((one, other) => other.priority - one.priority)[0]

export const findServicePolicy = (policies: readonly Policy[]): Policy | undefined =>
  findPolicy(policies, { vhost: '/', name: serviceQueue }, ['classic_queues', 'quorum_queues'])

/** Lower values drop confirmed messages in normal use. Any `expires` deletes a queue without consumers. */
const safeMinimums = { expires: Infinity, 'message-ttl': 600_000, 'max-length': 10_000, 'max-length-bytes': 10_000_000 }

const dropsMessages = ({ definition }: Policy): boolean => {
  const values = parseDefinition(definition)
  // A full queue that refuses new messages loses no confirmed message.
  const refusesNew = String(values.get('overflow')).startsWith('reject-publish')
  return Object.entries(safeMinimums).some(
    ([key, minimum]) => Number(values.get(key)) < minimum && !(refusesNew && key.startsWith('max-length'))
  )
}

/** Lists the durable queues whose policy drops confirmed messages. */
export const listDroppingQueues = (queues: readonly Queue[], policies: readonly Policy[]): string[] =>
  queues
    .filter((queue) => {
      const policy = findPolicy(policies, queue, [queue.kind.replace(/^rabbit_(.*)/, '$1s')])
      return queue.durable && policy !== undefined && dropsMessages(policy)
    })
    .map(({ name }) => name)
    .sort()

const matches = (pattern: string, name: string): boolean => {
  try {
    return new RegExp(pattern).test(name)
  } catch {
    // Erlang has patterns that JavaScript does not have. They count as no match.
    return false
  }
}

/** Says whether a policy asks for mirrors of classic queues on another node, and fills mirrors that come later. */
export const classifyMirroring = (policy: Policy): Mirroring => {
  const definition = parseDefinition(policy.definition)
  const mode = definition.get('ha-mode')
  const amount = definition.get('ha-params')
  const several =
    mode === 'all' ||
    (mode === 'exactly' && typeof amount === 'number' && amount > 1) ||
    (mode === 'nodes' && Array.isArray(amount) && amount.length > 1)
  if (!several) return 'none'
  return definition.get('ha-sync-mode') === 'automatic' ? 'synchronised' : 'empty'
}

export const parseDefinition = (text: string): ReadonlyMap<string, unknown> => {
  try {
    const value: unknown = JSON.parse(text)
    return new Map(typeof value === 'object' && value !== null ? Object.entries(value) : [])
  } catch {
    return new Map()
  }
}
