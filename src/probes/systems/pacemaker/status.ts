import { type Element, findChild, listChildren, listDescendants, readFlag, readXml } from './xml.ts'

/** A clone has several running resources with the same name. */
export interface RunningResource {
  readonly name: string
  /** This clone, group or bundle contains the resource. */
  readonly within: string | undefined
  /** The agent looks like `ocf:heartbeat:IPaddr2`. */
  readonly agent: string
  readonly started: boolean
  readonly unpromoted: boolean
  readonly failed: boolean
  readonly blocked: boolean
  /** The target role of the resource is `Stopped`. */
  readonly disabled: boolean
  readonly nodes: readonly string[]
}

export interface Fencing {
  readonly target: string
  readonly action: string
  /** The status is `success`, `failed` or `pending`. */
  readonly status: string
}

/** A failure is a failed operation that has not been cleaned up. */
export interface Failure {
  readonly resource: string
  /** The text looks like `vip start on controller1: not configured ([findif] failed)`. */
  readonly text: string
  /** The time is in seconds since 1970, or 0 if it is unknown. */
  readonly at: number
}

/** After such a failed start, Pacemaker no longer runs the resource on this node. */
export interface FailedStart {
  readonly resource: string
  readonly node: string
}

export interface ClusterStatus {
  /** The coordinator is the Designated Controller (DC), and is undefined if none is elected. */
  readonly coordinator: string | undefined
  readonly quorate: boolean | undefined
  readonly nodes: readonly {
    readonly name: string
    readonly online: boolean
    readonly standby: boolean
    readonly maintenance: boolean
    readonly pending: boolean
    readonly unclean: boolean
    /** The map has both the permanent and the transient attributes. */
    readonly attributes: ReadonlyMap<string, string>
  }[]
  readonly fencingEnabled: boolean | undefined
  readonly noQuorumPolicy: string | undefined
  readonly maintenanceMode: boolean
  readonly symmetric: boolean | undefined
  readonly resources: readonly RunningResource[]
  readonly failures: readonly Failure[]
  readonly failedStarts: readonly FailedStart[]
  /** The list has the last action for each machine, newest first. */
  readonly fencing: readonly Fencing[]
  readonly changedSecondsAgo: number
}

/** crm_mon prints the state of the cluster, or that Pacemaker is not running. Incomplete output is undefined. */
export type CrmMonOutput =
  { readonly kind: 'connected'; readonly cluster: ClusterStatus } | { readonly kind: 'disconnected' } | undefined

/**
 * Reads `crm_mon --output-as=xml`, which prints a `pacemaker-result` since Pacemaker 2.0.3, and `crm_mon --as-xml` of
 * older versions, which prints a `crm_mon`. Attributes that Pacemaker 3.0 renamed are read under both names.
 */
export const readCrmMon = (text: string): CrmMonOutput => {
  const root = readXml(text)
  if (root?.name !== 'pacemaker-result' && root?.name !== 'crm_mon') return undefined
  // A document inside the document means that the output of two programs was mixed up.
  if (listDescendants(root, root.name).length > 0) return undefined
  const code = findChild(root, 'status')?.attributes['code']
  if (findChild(root, 'crm-mon-disconnected') !== undefined || (code !== undefined && code !== '0')) {
    return { kind: 'disconnected' }
  }
  const summary = findChild(root, 'summary')
  const nodes = findChild(root, 'nodes')
  const options = findChild(summary, 'cluster_options')
  const nodeAttributes = listChildren(findChild(root, 'node_attributes'), 'node')
  const dc = findChild(summary, 'current_dc')
  // A `pacemaker-result` ends with a status: without it the document is incomplete.
  if (nodes === undefined || dc === undefined || (root.name === 'pacemaker-result' && code === undefined))
    return undefined
  return {
    kind: 'connected',
    cluster: {
      coordinator: readFlag(dc, 'present') === true ? dc.attributes['name'] : undefined,
      quorate: readFlag(dc, 'with_quorum'),
      nodes: listChildren(nodes, 'node').map((node) => ({
        name: node.attributes['name'] ?? '',
        online: readFlag(node, 'online') === true,
        standby: readFlag(node, 'standby') === true || readFlag(node, 'standby_onfail') === true,
        maintenance: readFlag(node, 'maintenance') === true,
        pending: readFlag(node, 'pending') === true,
        unclean: readFlag(node, 'unclean') === true,
        attributes: attributesOf(nodeAttributes.find(({ attributes: { name } }) => name === node.attributes['name']))
      })),
      fencingEnabled: readFlag(options, 'fencing-enabled') ?? readFlag(options, 'stonith-enabled'),
      noQuorumPolicy: options?.attributes['no-quorum-policy'],
      maintenanceMode: readFlag(options, 'maintenance-mode') === true,
      symmetric: readFlag(options, 'symmetric-cluster'),
      resources: resourcesIn(findChild(root, 'resources'), undefined),
      failures: listChildren(findChild(root, 'failures'), 'failure').map(describeFailure),
      failedStarts: findFailedStarts(root),
      fencing: lastFencing(findChild(root, 'fence_history')),
      changedSecondsAgo: secondsSinceLastEvent(root, summary)
    }
  }
}

const attributesOf = (node: Element | undefined): ReadonlyMap<string, string> =>
  new Map(
    listChildren(node, 'attribute').flatMap(({ attributes: { name, value } }) =>
      name === undefined || value === undefined ? [] : [[name, value] as const]
    )
  )

const resourcesIn = (element: Element | undefined, within: string | undefined): readonly RunningResource[] =>
  element?.children.flatMap((child) => {
    if (child.name !== 'resource') return resourcesIn(child, within ?? child.attributes['id'])
    const role = child.attributes['role'] ?? ''
    return [
      {
        name: child.attributes['id'] ?? '',
        within,
        agent: (child.attributes['resource_agent'] ?? '').replace('::', ':'),
        started: ['Started', 'Promoted', 'Unpromoted', 'Master', 'Slave'].includes(role),
        unpromoted: ['Unpromoted', 'Slave'].includes(role),
        failed: readFlag(child, 'failed') === true,
        blocked: readFlag(child, 'blocked') === true,
        disabled: (child.attributes['target_role'] ?? '').toLowerCase() === 'stopped',
        nodes: listChildren(child, 'node').map((node) => node.attributes['name'] ?? '')
      }
    ]
  }) ?? []

const describeFailure = ({ attributes }: Element): Failure => {
  const operation = attributes['op_key'] ?? attributes['id'] ?? ''
  const [, resource = operation] = /^(.+)_[a-z-]+_\d+$/.exec(operation) ?? []
  const task = attributes['task'] ?? /_([a-z-]+)_\d+$/.exec(operation)?.[1] ?? ''
  const reason = attributes['exitreason'] || attributes['status'] || ''
  const said = ['', 'complete', 'Done'].includes(reason) ? '' : ` (${reason})`
  // Pacemaker 3 begins with a capital letter: `Not configured`.
  const status = (attributes['exitstatus'] ?? '').replace(/^[A-Z](?=[a-z])/, (letter) => letter.toLowerCase())
  const at = secondsOf(attributes['last-rc-change'])
  return {
    resource,
    text: `${resource} ${task} on ${attributes['node'] ?? ''}: ${status}${said}`.slice(0, 300),
    at: Number.isNaN(at) ? 0 : at
  }
}

/** With `start-failure-is-fatal=false`, Pacemaker tries again until the fail count has reached the threshold. */
const findFailedStarts = (root: Element): readonly FailedStart[] => {
  const failures = listChildren(findChild(root, 'failures'), 'failure').map(({ attributes }) => attributes)
  return listChildren(findChild(root, 'node_history'), 'node').flatMap((history) =>
    listChildren(history, 'resource_history').flatMap(({ attributes }) => {
      const [resource, node] = [attributes['id'] ?? '', history.attributes['name'] ?? '']
      const threshold = Number(attributes['migration-threshold'])
      const isBanned = threshold > 0 && Number(attributes['fail-count']) >= threshold
      const hasFailed = failures.some((one) => one['op_key'] === `${resource}_start_0` && one['node'] === node)
      return isBanned && hasFailed ? [{ resource, node }] : []
    })
  )
}

const lastFencing = (history: Element | undefined): readonly Fencing[] => {
  const last = new Map<string, Fencing>()
  for (const { attributes } of listChildren(history, 'fence_event')) {
    const { target, action = '', status = '' } = attributes
    if (target === undefined) continue
    const known = last.get(target)
    // A pending action has no result yet, so the action before it shows whether fencing works.
    if (known === undefined || known.status === 'pending') last.set(target, { target, action, status })
  }
  return [...last.values()]
}

/** Converts `Sun Nov 22 12:58:54 2026` or `2026-11-22 13:48:56Z` to seconds. Both forms use the same time zone. */
const secondsOf = (text: string | undefined): number =>
  text === undefined ? Number.NaN : Date.parse(`${text.replace(/Z$/, '')} UTC`) / 1000

const secondsSinceLastEvent = (root: Element, summary: Element | undefined): number => {
  const now = secondsOf(findChild(summary, 'last_update')?.attributes['time'])
  const times = [
    findChild(summary, 'last_change')?.attributes['time'],
    ...listDescendants(findChild(root, 'node_history'), 'operation_history').map(
      ({ attributes }) => attributes['last-rc-change']
    ),
    // Failed fencing is tried again every few seconds, and changes nothing.
    ...listChildren(findChild(root, 'fence_history'), 'fence_event').flatMap(({ attributes: { status, completed } }) =>
      status === 'failed' ? [] : [completed]
    )
  ]
  const ages = times.map((time) => now - secondsOf(time)).filter((age) => age >= 0)
  return Math.min(Number.POSITIVE_INFINITY, ...ages)
}
