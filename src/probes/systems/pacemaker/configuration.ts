import { expandReferences } from './references.ts'
import { type Element, findChild, listChildren, listDescendants, readXml } from './xml.ts'

export interface ConfiguredResource {
  readonly name: string
  /** The agent looks like `ocf:heartbeat:IPaddr2`. */
  readonly agent: string
  readonly parameters: ReadonlyMap<string, string>
  readonly stickiness: string | undefined
  /** An operation looks like `monitor 10s timeout=20s`. */
  readonly operations: readonly string[]
}

export interface Constraint {
  readonly id: string
  /** `crm resource move` or `ban` has created the constraint, which stays until it is cleared. */
  readonly leftover: boolean
  /** Only a location constraint has these resources and rules. */
  readonly places: { readonly resources: readonly string[]; readonly rules: readonly LocationRule[] } | undefined
}

interface LocationRule {
  /** The rule compares these node attributes, or uses them as the score. */
  readonly attributes: readonly string[]
  /** The score is a number, or the name of the node attribute that has the number. */
  readonly score: number | string
}

export interface CibConfiguration {
  readonly properties: ReadonlyMap<string, string>
  readonly resourceDefaults: ReadonlyMap<string, string>
  readonly resources: readonly ConfiguredResource[]
  /** This map has the resources in each group, clone and bundle. A constraint on these applies to all members. */
  readonly members: ReadonlyMap<string, readonly string[]>
  readonly constraints: readonly Constraint[]
}

/** This regular expression names the parameters whose values may be printed. Any other may be a password. */
export const harmlessNames = [
  'ip',
  'ipaddr',
  'ipport',
  'port',
  'nic',
  'iflabel',
  'cidr_netmask',
  'username',
  'login',
  'plug',
  'ssl',
  'ssl_insecure',
  'ssl_secure',
  'systems[_-]uri',
  'redfish[_-]uri',
  'pcmk_[a-z_]+',
  'dampen',
  'multiplier',
  'host_list',
  'name',
  'config',
  'binary',
  'target-role',
  'is-managed',
  'maintenance',
  'standby',
  'interleave',
  'ordered',
  'clone-[a-z-]+',
  'resource-stickiness',
  'migration-threshold',
  'failure-timeout',
  'on-fail',
  'stonith-(enabled|timeout)',
  'fencing-(enabled|timeout)',
  'no-quorum-policy',
  'cluster-(recheck-interval|name|infrastructure)',
  'pe-(warn|input|error)-series-max',
  'load-threshold',
  'node-action-limit',
  'maintenance-mode',
  'dc-version'
].join('|')

/** Reads the section `configuration` of `cibadmin -Q`. */
export const readCib = (text: string): CibConfiguration | undefined => {
  const root = readXml(text)
  const written = root?.name === 'cib' ? findChild(root, 'configuration') : root
  const configuration = written && expandReferences(written)
  const properties = findChild(configuration, 'crm_config')
  const resources = findChild(configuration, 'resources')
  const constraints = findChild(configuration, 'constraints')
  if (configuration?.name !== 'configuration' || !properties || !resources || !constraints) return undefined
  return {
    properties: pairsIn(properties),
    resourceDefaults: pairsIn(findChild(configuration, 'rsc_defaults')),
    resources: listDescendants(resources, 'primitive').map((primitive) => ({
      name: primitive.attributes['id'] ?? '',
      agent: [primitive.attributes['class'], primitive.attributes['provider'], primitive.attributes['type']]
        .filter((part) => part !== undefined)
        .join(':'),
      parameters: new Map(listChildren(primitive, 'instance_attributes').flatMap((set) => [...pairsIn(set)])),
      stickiness: findMeta(resources, primitive, 'resource-stickiness'),
      operations: listDescendants(findChild(primitive, 'operations'), 'op')
        .filter(({ attributes }) => !/^(?:false|no|n|off|0)$/i.test(attributes['enabled'] ?? ''))
        .map(describeOperation)
    })),
    members: new Map(
      ['group', 'clone', 'master', 'bundle'].flatMap((kind) =>
        listDescendants(resources, kind).map(
          (one) => [one.attributes['id'] ?? '', listDescendants(one, 'primitive').map(idOf)] as const
        )
      )
    ),
    constraints: constraints.children.map(describeConstraint)
  }
}

const idOf = ({ attributes }: Element): string => attributes['id'] ?? ''

export const maxScore = 1_000_000

export const readScore = (text = ''): number => Number.parseInt(text.replace(/inf(?:inity)?/i, `${maxScore}`), 10) || 0

const scoreOf = ({ attributes }: Element): number => readScore(attributes['score'])

/** Finds a meta attribute of a primitive, or else of the nearest group or clone around it. */
const findMeta = (within: Element, primitive: Element, name: string): string | undefined => {
  const inner = within.children.find(
    (one) => one === primitive || listDescendants(one, 'primitive').includes(primitive)
  )
  const own = pairsIn({ ...within, children: listChildren(within, 'meta_attributes') })
  return (inner && findMeta(inner, primitive, name)) ?? own.get(name)
}

/** If several sets have the same name in them, Pacemaker takes the set with the highest score, and then the first. */
const pairsIn = (element: Element | undefined): ReadonlyMap<string, string> =>
  new Map(
    (element?.children ?? [])
      .toSorted((one, other) => scoreOf(other) - scoreOf(one) || 0)
      .flatMap((set) => (set.name === 'nvpair' ? set : listDescendants(set, 'nvpair')))
      .flatMap(({ attributes: { name, value } }) =>
        name === undefined || value === undefined ? [] : [[name, value] as const]
      )
      .toReversed()
  )

const describeOperation = ({ attributes }: Element): string =>
  [
    attributes['name'],
    attributes['interval'] === '0' || attributes['interval'] === '0s' ? undefined : attributes['interval'],
    attributes['timeout'] && `timeout=${attributes['timeout']}`,
    attributes['on-fail'] && `on-fail=${attributes['on-fail']}`
  ]
    .filter((part) => part !== undefined)
    .join(' ')

const describeConstraint = (element: Element): Constraint => {
  const { attributes, name } = element
  const id = attributes['id'] ?? ''
  return {
    id,
    leftover: /^cli-(?:prefer|standby|ban)-/.test(id),
    places:
      name === 'rsc_location'
        ? { resources: resourcesIn(element), rules: listChildren(element, 'rule').map(readRule) }
        : undefined
  }
}

const resourcesIn = (location: Element): readonly string[] =>
  [
    location.attributes['rsc'],
    ...listDescendants(location, 'resource_ref').map(({ attributes }) => attributes['id'])
  ].filter((name) => name !== undefined)

const readRule = (rule: Element): LocationRule => ({
  attributes: [
    rule.attributes['score-attribute'],
    ...listDescendants(rule, 'expression').map(({ attributes }) => attributes['attribute'])
  ].filter((name) => name !== undefined),
  score: rule.attributes['score-attribute'] ?? scoreOf(rule)
})

const units: Readonly<Record<string, number>> = {
  us: 1e-6,
  usec: 1e-6,
  ms: 1e-3,
  msec: 1e-3,
  s: 1,
  sec: 1,
  m: 60,
  min: 60,
  h: 3600,
  hr: 3600
}

/** Converts a duration to seconds as Pacemaker does: `5min`, `300`, `60s`, `500ms`, `PT5M`. */
export const parseSeconds = (text: string): number | undefined => {
  const iso = /^PT(?=\d)(?:(\d{1,6})H)?(?:(\d{1,6})M)?(?:(\d{1,6})S)?$/.exec(text.trim())
  if (iso !== null) return Number(iso[1] ?? 0) * 3600 + Number(iso[2] ?? 0) * 60 + Number(iso[3] ?? 0)
  const [, amount, unit = 's'] = /^(\d{1,9})\s*([a-z]{1,4})?$/.exec(text.trim()) ?? []
  const factor = units[unit]
  return amount === undefined || factor === undefined ? undefined : Number(amount) * factor
}
