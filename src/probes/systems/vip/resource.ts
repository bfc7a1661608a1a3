import { type Element, findChild, listChildren, listDescendants, readXml } from '../pacemaker/xml.ts'

/** These words say how Pacemaker's constraints tie the VIP to HAProxy. */
export const colocationWords = ['together', 'advisory', 'reversed', 'apart', 'none'] as const

/** This type describes the resources and constraints for the VIP and HAProxy in Pacemaker's configuration. */
export interface VipResource {
  /** The resources with these ids have the VIP. */
  readonly ids: readonly string[]
  readonly balancerCloned: boolean
  readonly colocation: (typeof colocationWords)[number]
}

const withDescendants = (element: Element): readonly Element[] => [
  element,
  ...element.children.flatMap(withDescendants)
]

const id = ({ attributes }: Element): string => attributes['id'] ?? ''

const parameter = (primitive: Element, name: string): string | undefined =>
  listChildren(primitive, 'instance_attributes')
    .flatMap(({ children }) => children)
    .find(({ attributes }) => attributes['name'] === name)?.attributes['value']

/**
 * Reads the resources for an address and for HAProxy from a CIB, as `cibadmin --query` prints it or as it is on disk.
 * The result is undefined if the CIB is incomplete.
 */
export const readVipResource = (text: string, address: string): VipResource | undefined => {
  const configuration = findChild(readXml(text), 'configuration')
  const resources = findChild(configuration, 'resources')
  const constraints = findChild(configuration, 'constraints')
  if (resources === undefined || constraints === undefined) return undefined

  const primitives = listDescendants(resources, 'primitive')
  const holders = primitives.filter(
    (primitive) => /^IPaddr2?$/.test(primitive.attributes['type'] ?? '') && parameter(primitive, 'ip') === address
  )
  const balancer = primitives.find(({ attributes }) => /^haproxy(?:@.*)?$/.test(attributes['type'] ?? ''))
  /** Lists the ids of a resource and of the groups and clones around it, as a constraint may use any of them. */
  const names = (primitive: Element | undefined): readonly string[] =>
    primitive === undefined
      ? []
      : withDescendants(resources)
          .filter((element) => element.name !== 'resources' && withDescendants(element).includes(primitive))
          .map(id)
  const vip = holders.flatMap(names)
  const proxy = names(balancer)
  const wrappers = (kinds: readonly string[]): readonly Element[] =>
    withDescendants(resources).filter(({ name }) => kinds.includes(name))
  const isInside = (element: Element, primitive: Element | undefined): boolean =>
    primitive !== undefined && withDescendants(element).includes(primitive)
  const group = wrappers(['group']).find(
    (element) => isInside(element, balancer) && holders.some((holder) => isInside(element, holder))
  )

  return {
    ids: holders.map(id),
    balancerCloned: wrappers(['clone', 'master']).some((element) => isInside(element, balancer)),
    colocation: group === undefined ? colocationOf(constraints, vip, proxy) : 'together'
  }
}

/** Lists the resources of a constraint in their order. A constraint has two resources, or resource sets. */
const membersOf = (constraint: Element, first: string, second: string): readonly string[] => {
  const sets = listChildren(constraint, 'resource_set')
  return sets.length > 0
    ? sets.flatMap(({ children }) => children.map(id))
    : [constraint.attributes[first] ?? '', constraint.attributes[second] ?? '']
}

const isForced = (score: string | undefined): boolean => /^\+?(?:INFINITY|1000000)$/i.test(score ?? '')

const colocationOf = (
  constraints: Element,
  vip: readonly string[],
  proxy: readonly string[]
): VipResource['colocation'] => {
  const found = listChildren(constraints, 'rsc_colocation')
    .map((constraint) => {
      const members = membersOf(constraint, 'rsc', 'with-rsc')
      const isSet = findChild(constraint, 'resource_set') !== undefined
      const own = members.findIndex((member) => vip.includes(member))
      const other = members.findIndex((member) => proxy.includes(member))
      const score = constraint.attributes['score']
      return { matches: own >= 0 && other >= 0, reversed: !isSet && own > other, score }
    })
    .filter(({ matches }) => matches)
  if (found.some(({ reversed, score }) => !reversed && isForced(score))) return 'together'
  if (found.some(({ score }) => score?.startsWith('-'))) return 'apart'
  if (found.some(({ reversed, score }) => reversed && isForced(score))) return 'reversed'
  return found.length > 0 ? 'advisory' : 'none'
}
