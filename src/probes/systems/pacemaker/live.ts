import { isDeepStrictEqual } from 'node:util'
import type { NodeName } from '../../../base/topology.ts'
import { cleanName, limit, maxNames } from '../../live/limits.ts'
import { bad, type ClusterChange, defineLive, good, type PhraseOf, quiet, warning } from '../../live/live-system.ts'
import type { SectionOutput } from '../../probe.ts'
import { en } from './live.en.ts'
import { zhCN } from './live.zh-CN.ts'
import { type ClusterStatus, type FailedStart, type RunningResource, readCrmMon } from './status.ts'

type MemberState = 'online' | 'standby' | 'maintenance' | 'pending' | 'offline' | 'unclean'

const memberState = (node: ClusterStatus['nodes'][number]): MemberState => {
  if (node.unclean) return 'unclean'
  if (node.pending) return 'pending'
  if (!node.online) return 'offline'
  return node.standby ? 'standby' : node.maintenance ? 'maintenance' : 'online'
}

interface Resource {
  readonly name: string
  /** The resource runs on these members. */
  readonly nodes: readonly string[]
  /** These members have an unpromoted copy. For Galera's agent, that means that no server runs. */
  readonly unpromotedOn: readonly string[]
  /** These members have a failed copy. Pacemaker names no member for a copy that it has stopped already. */
  readonly failedOn: readonly string[]
  /** After a failed start, Pacemaker no longer starts the resource on these members. */
  readonly startFailedOn: readonly string[]
  /** The picture draws the VIP and the fencing in its own way. */
  readonly isAddressOrFence: boolean
  /** A `wanted` resource should run somewhere and does not, or not yet. */
  readonly state: 'started' | 'wanted' | 'disabled' | 'failed'
}

const membersOf = (copies: readonly RunningResource[]): readonly string[] =>
  [...new Set(copies.flatMap(({ nodes }) => nodes.map(cleanName)))].sort()

const resourceOf = (name: string, copies: readonly RunningResource[], starts: readonly FailedStart[]): Resource => {
  const nodes = membersOf(copies.filter(({ started }) => started))
  const broken = copies.filter(({ failed, blocked }) => failed || blocked)
  const state = (): Resource['state'] => {
    if (broken.length > 0) return 'failed'
    if (nodes.length > 0) return 'started'
    return copies.every(({ disabled }) => disabled) ? 'disabled' : 'wanted'
  }
  const unpromotedOn = membersOf(copies.filter(({ unpromoted }) => unpromoted))
  const startFailedOn = starts.flatMap(({ resource, node }) => (resource === name ? cleanName(node) : []))
  const isAddressOrFence = copies.some(({ agent }) => /^stonith:|:IPaddr2?$/.test(agent))
  const failedOn = membersOf(broken)
  return { name: cleanName(name), nodes, unpromotedOn, failedOn, startFailedOn, isAddressOrFence, state: state() }
}

/** Joins the copies of a resource. The members of a group stay separate, as in the configuration. */
const resourcesOf = ({ resources, failedStarts }: ClusterStatus): readonly Resource[] => {
  const byName = Map.groupBy(resources, ({ name }) => name.replace(/:\d+$/, ''))
  return [...byName].slice(0, maxNames).map(([name, copies]) => resourceOf(name, copies, failedStarts))
}

/** `apart` means that this controller has no connection with the cluster. */
const read = ({ output }: SectionOutput) => {
  const status = readCrmMon(output)
  if (status?.kind !== 'connected') return status && ({ kind: 'apart' } as const)
  const { coordinator, quorate, maintenanceMode, nodes, fencingEnabled, fencing } = status.cluster
  return {
    kind: 'member',
    coordinator: coordinator === undefined ? undefined : cleanName(coordinator),
    quorate: quorate === true,
    maintenance: maintenanceMode,
    members: nodes.slice(0, maxNames).map((node) => ({ name: cleanName(node.name), state: memberState(node) })),
    resources: resourcesOf(status.cluster),
    hasFencing: fencingEnabled === true,
    lastFencing: Object.fromEntries(
      fencing.slice(0, maxNames).map(({ target, status }) => [cleanName(target), cleanName(status)])
    )
  } as const
}
type Cluster = Extract<ReturnType<typeof read>, { kind: 'member' }>

const memberCell = ({ members, coordinator, maintenance }: Cluster, node: NodeName) => {
  const state = members.find(({ name }) => name === node)?.state
  // Debian's package starts a one-node cluster with another name. That is no fault before the learner has begun.
  if (state === undefined && members.length === 1) return quiet({ key: 'member', state: 'notSetUp' })
  if (state === undefined) return bad({ key: 'member', state: 'apart' })
  if (state === 'online' && maintenance) return warning({ key: 'member', state: 'maintenance' })
  const text = coordinator === node ? ({ key: 'coordinator', state } as const) : ({ key: 'member', state } as const)
  if (state === 'online') return good(text)
  return state === 'offline' || state === 'unclean' ? bad(text) : warning(text)
}

const resourceCell = (resource: Resource, node: NodeName, isSilent: boolean) => {
  const { nodes, unpromotedOn, failedOn, startFailedOn, state } = resource
  if (startFailedOn.includes(node)) return bad({ key: 'resource', state: 'startFailed' })
  const runs = nodes.includes(node)
  if (runs && isSilent) return warning({ key: 'resource', state: 'started' })
  const hasFailed = failedOn.length > 0 ? failedOn.includes(node) : state === 'failed' && !runs
  if (hasFailed) return bad({ key: 'resource', state: 'failed' })
  if (unpromotedOn.includes(node)) return quiet({ key: 'resource', state: 'unpromoted' })
  if (runs) return good({ key: 'resource', state: 'started' })
  if (nodes.length > 0) return undefined
  return state === 'disabled'
    ? quiet({ key: 'resource', state: 'disabled' })
    : bad({ key: 'resource', state: 'wanted' })
}

const rowOf = ({ name }: Resource): string => `resource ${name}`

type Change = ClusterChange<PhraseOf<typeof en>>

const changesOfResource = (before: Resource | undefined, resource: Resource): readonly Change[] => {
  const { name, nodes, failedOn, state } = resource
  const about = { nodes, row: rowOf(resource) }
  const changes: Change[] = []
  const from = before?.nodes ?? []
  if (from.length > 0 && nodes.length > 0 && !isDeepStrictEqual(from, nodes)) {
    changes.push({ ...about, namesNodes: true, phrase: { key: 'moved', name, from, to: nodes } })
  }
  if (before?.state !== state) {
    // The healthy copies of a clone have neither failed nor started.
    const started = nodes.filter((node) => !from.includes(node) || before?.failedOn.includes(node))
    const concerned = state === 'failed' ? failedOn : started
    changes.push({ ...about, nodes: concerned, phrase: { key: 'resourceBecame', name, state } })
  }
  return changes
}

const changesOfCoordinator = (coordinator: string | undefined): Change =>
  coordinator === undefined
    ? { nodes: [], phrase: { key: 'noCoordinator' } }
    : { nodes: [coordinator], namesNodes: true, phrase: { key: 'coordinates', name: [coordinator] } }

const changesOfCluster = (before: Cluster, after: Cluster): readonly Change[] => {
  const states = new Map(before.members.map(({ name, state }) => [name, state]))
  const resources = new Map(before.resources.map((resource) => [resource.name, resource]))
  const left = new Set(after.resources.map(({ name }) => name))
  return [
    ...(before.coordinator === after.coordinator ? [] : [changesOfCoordinator(after.coordinator)]),
    ...after.members.flatMap(({ name, state }): readonly Change[] =>
      (states.get(name) ?? state) === state
        ? []
        : [{ nodes: [name], namesNodes: true, phrase: { key: 'memberBecame', name: [name], state } }]
    ),
    ...after.resources.flatMap((resource) => changesOfResource(resources.get(resource.name), resource)),
    ...before.resources.flatMap((resource): readonly Change[] =>
      left.has(resource.name)
        ? []
        : [{ nodes: [], row: rowOf(resource), phrase: { key: 'resourceBecame', name: resource.name, state: 'gone' } }]
    )
  ]
}

export const pacemakerLive = defineLive({
  words: { en, 'zh-CN': zhCN },
  row: 6,
  rank: 5,
  units: ['pacemaker'],
  processes: ['pacemakerd', 'pacemaker-based'],
  movesVip: true,
  // These files number the last saved configuration, and the scheduler's last decisions, such as a fencing.
  sign: 'for file in /var/lib/pacemaker/cib/cib.last /var/lib/pacemaker/pengine/*.last; do read -r number <"$file"; printf "%s " "$number"; done',
  queries: { cluster: { every: 4, calm: 5, script: `${limit} crm_mon --output-as=xml`, read } },
  answers: ({ cluster }) => cluster?.kind === 'member',
  cell: ({ cluster }, node) =>
    cluster?.kind === 'member' ? memberCell(cluster, node) : bad({ key: 'member', state: 'apart' }),
  picture: ({ cluster }, node) => {
    if (cluster?.kind !== 'member') return { state: 'starts' }
    const { members, quorate, hasFencing, lastFencing, resources } = cluster
    const listMembers = (wanted: MemberState): readonly string[] =>
      members.flatMap(({ name, state }) => (state === wanted ? name : []))
    return {
      isSetUp: members.length > 1,
      state: listMembers('standby').includes(node) ? 'standby' : 'runs',
      awaitedFencing: quorate && hasFencing ? listMembers('unclean') : [],
      offline: listMembers('offline'),
      lastFencing,
      resources: resources.filter(({ isAddressOrFence }) => !isAddressOrFence)
    }
  },
  cluster: {
    query: 'cluster',
    view: ({ cluster }) => (cluster?.kind === 'member' ? cluster : undefined),
    isQuorate: ({ quorate }: Cluster) => quorate,
    cell: memberCell,
    rows: ({ resources }) =>
      resources.map((resource) => ({
        id: rowOf(resource),
        title: resource.name,
        rank: 7,
        cell: (node, isSilent) => resourceCell(resource, node, isSilent)
      })),
    changes: changesOfCluster
  }
})
