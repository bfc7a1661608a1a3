import { forEachNode, type NodeName, nodeNames } from '../../base/topology.ts'
import { lookUpFact } from '../../checks/judge/evaluate.ts'
import type { FactScalar, FactValue } from '../../probes/probe.ts'
import { getProbe, listProbes, type NodeFacts, probeIds } from '../../probes/registry.ts'
import type { FactsReader } from './facts-reader.ts'

/** This sign of health has the whole names of facts, as snapshots keep them. */
interface Sign {
  /** The service is healthy if this fact has this value. */
  readonly healthy: readonly [fact: string, value: string | boolean]
  /** These facts have at least their former value when the service has come back. */
  readonly same: readonly string[]
}

/** The key is the name of the service. */
const signs: ReadonlyMap<string, Sign> = new Map(
  probeIds.flatMap((id) => {
    const { health } = getProbe(id)
    if (health === undefined) return []
    const [fact, value] = health.sign
    const whole = (name: string): string => `${id}.${name}`
    return [[health.service, { healthy: [whole(fact), value], same: health.same.map(whole) }]] as const
  })
)

type Value = FactScalar | readonly FactScalar[]

/** Health lists the healthy services of one controller, with the values of their facts. */
export type Health = Readonly<Record<string, Readonly<Record<string, Value>>>>

const seenOf = (facts: NodeFacts, fact: string): FactValue => {
  const state = lookUpFact(fact, facts)
  return state.kind === 'value' ? state.value : undefined
}

/** Reads the health of the services that have a sign of health, on every controller. */
export const readHealth = async (
  reader: Pick<FactsReader, 'probe'>,
  servicesOn: (node: NodeName) => readonly string[]
): Promise<Readonly<Record<NodeName, Health>>> => {
  const known = new Set(nodeNames.flatMap((node) => servicesOn(node)))
  const wanted = [...known]
    .flatMap((service) => signs.get(service) ?? [])
    .flatMap((sign) => [sign.healthy[0], ...sign.same])
  if (wanted.length === 0) return forEachNode(async () => ({}))
  const { facts } = await reader.probe({ facts: wanted, toExplain: [] })
  return forEachNode(async (node) => extractHealth(facts[node], servicesOn(node)))
}

/** Lists the services whose health the probes of these facts can tell in the same run, and the facts for that. */
export const planHealthFacts = (
  facts: readonly string[]
): { readonly services: readonly string[]; readonly facts: readonly string[] } => {
  const probes = listProbes(facts)
  const told = [...signs].filter(([, { healthy }]) => listProbes([healthy[0]]).every((probe) => probes.includes(probe)))
  return {
    services: told.map(([service]) => service),
    facts: told.flatMap(([, sign]) => [sign.healthy[0], ...sign.same])
  }
}

export const extractHealth = (facts: NodeFacts, services: readonly string[]): Health =>
  Object.fromEntries(
    services.flatMap((service) => {
      const sign = signs.get(service)
      if (sign === undefined || seenOf(facts, sign.healthy[0]) !== sign.healthy[1]) return []
      const values = sign.same.flatMap((fact) => {
        const value = seenOf(facts, fact)
        return value === undefined ? [] : [[fact, value] as const]
      })
      return [[service, Object.fromEntries(values)]]
    })
  )

/**
 * Lists the services that are no longer healthy, or have less than they had. More is fine: a broker that was stopped
 * when the snapshot was saved, and starts at boot, is a member again.
 */
export const listUnhealthy = (saved: Health, seen: Health): readonly string[] =>
  Object.keys(saved).filter((service) => {
    const now = seen[service]
    return now === undefined || Object.entries(saved[service] ?? {}).some(([fact, value]) => !isThere(value, now[fact]))
  })

/**
 * Makes a function that finds the services that are less healthy than they were. Probes slow starting services, so the
 * function asks only the services that it found last, unless `asksAll` is set. Before it finds none, it asks all.
 */
export const createHealthWatch = (reader: Pick<FactsReader, 'probe'>, savedOn: (node: NodeName) => Health) => {
  const all = [...new Set(nodeNames.flatMap((node) => Object.keys(savedOn(node))))]
  let last = all
  const find = async (asksAll: boolean): Promise<{ node: NodeName; services: string[] }[]> => {
    const asked = asksAll ? all : last
    const seen = await readHealth(reader, () => asked)
    const found = nodeNames.flatMap((node) => {
      const services = listUnhealthy(savedOn(node), seen[node]).filter((service) => asked.includes(service))
      return services.length > 0 ? [{ node, services }] : []
    })
    last = all.filter((service) => found.some(({ services }) => services.includes(service)))
    return found.length === 0 && asked.length < all.length ? find(true) : found
  }
  return find
}

const isThere = (saved: Value, seen: Value | undefined): boolean => {
  if (typeof saved === 'object') return typeof seen === 'object' && saved.every((item) => seen.includes(item))
  return typeof saved === 'number' && typeof seen === 'number' ? seen >= saved : seen === saved
}

/**
 * Lists the services that ran on a controller and do not run there, unless other controllers have taken them over. A
 * cluster manager may move a service after a restore, which is fine as long as no fewer instances run than before.
 */
export const listMissingServices = (
  node: NodeName,
  saved: (node: NodeName) => readonly string[],
  seen: (node: NodeName) => readonly string[]
): readonly string[] => {
  const count = (services: typeof saved, service: string): number =>
    nodeNames.filter((one) => services(one).includes(service)).length
  return saved(node).filter(
    (service) => !isTransient(service) && !seen(node).includes(service) && count(seen, service) < count(saved, service)
  )
}

/** These services come and go with logins (ssh is started by its socket), so their absence says nothing. */
const isTransient = (service: string): boolean =>
  /^(?:user@|session-|ssh$|systemd-(?:hostnamed|timedated|localed)$)/.test(service)
