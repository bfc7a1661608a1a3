import { type NodeName, nodeNames, type Topology } from '../../../base/topology.ts'
import type { readAddresses } from '../../debian/addresses.ts'
import { type CibConfiguration, maxScore, readScore } from './configuration.ts'
import { isFencing } from './fencing.ts'
import type { ClusterStatus, Failure, RunningResource } from './status.ts'

/** Finds the addresses of resources that are on this controller but should not be, or not on this NIC. */
export const getAddressFacts = (
  own: NonNullable<ReturnType<typeof readAddresses>>,
  running: readonly RunningResource[],
  { resources }: CibConfiguration,
  { management, cluster }: Topology['nodes'][NodeName],
  here: NodeName
) => {
  const held = resources.flatMap(({ name, agent, parameters }) => {
    const found = own.find(({ address }) => address === parameters.get('ip'))
    return agent === 'ocf:heartbeat:IPaddr2' && found !== undefined ? [{ name, ...found }] : []
  })
  const runsHere = (resource: string): boolean =>
    running.some(({ name, started, nodes }) => name === resource && started && nodes.includes(here))
  const network = (address: string): string => address.slice(0, address.lastIndexOf('.'))
  /** Finds the NIC with this controller's own address in the same network. */
  const cardFor = (address: string): string | undefined =>
    own.find((one) => [management, cluster].includes(one.address) && network(one.address) === network(address))?.nic
  return {
    addressesBeside: held.filter(({ name }) => !runsHere(name)).map(({ name, address }) => `${name} ${address}`),
    addressesAstray: held
      .filter(({ address, nic }) => nic !== (cardFor(address) ?? nic))
      .map(({ name, nic }) => `${name} on ${nic}`)
  }
}

export const findLastFailure = (
  cluster: ClusterStatus | undefined,
  cib: CibConfiguration | undefined
): string | undefined => {
  const devices = cib?.resources.filter(isFencing).map(({ name }) => name) ?? []
  return cluster?.failures
    .filter(({ resource }) => !devices.includes(resource))
    .reduce<Failure | undefined>((newest, one) => (newest && newest.at >= one.at ? newest : one), undefined)?.text
}

/** Learners choose the names of their resources, so a check can only know the name of a unit. */
export const getFailedStartFacts = (cluster: ClusterStatus | undefined, here: NodeName) => {
  const names = cluster?.failedStarts.flatMap(({ resource, node }) => (node === here ? resource : [])) ?? []
  const unitOf = (resource: string): string | undefined =>
    /^(?:systemd|service):(.+?)(?:\.service)?$/.exec(
      cluster?.resources.find(({ name }) => name === resource)?.agent ?? ''
    )?.[1]
  return {
    failedStarts: names.map((name) => unitOf(name) ?? name),
    // People copy this command.
    cleanupCommand: names.map((name) => `crm resource cleanup ${name.replace(/[^\w.-]/g, '?')}`).join('; ')
  }
}

const unique = (names: readonly string[]): string[] => [...new Set(names)].sort()

export const getResourceFacts = (
  running: readonly RunningResource[],
  { resources, constraints }: CibConfiguration,
  here: NodeName
) => {
  const namesOf = (holds: (one: RunningResource) => boolean): string[] =>
    unique(running.filter(holds).map(({ name }) => name))
  const started = namesOf((one) => one.started)
  return {
    resources: unique(resources.map(({ name }) => name)),
    services: unique(resources.filter((one) => !isFencing(one)).map(({ name }) => name)),
    agents: resources.map(({ name, agent }) => `${name} ${agent}`).sort(),
    parameters: resources
      .flatMap(({ name, parameters }) => [...parameters].map(([key, value]) => `${name} ${key}=${value}`))
      .filter((line) => !line.endsWith('=(not shown)'))
      .sort(),
    unmonitored: unique(
      resources
        .filter(({ operations }) => !operations.some((operation) => /^monitor (?!timeout|on-fail)\S/.test(operation)))
        .map(({ name }) => name)
    ),
    started,
    // A clone has instances for nodes that are offline: it is stopped only if none of them runs.
    stopped: namesOf((one) => !one.started && !one.disabled).filter((name) => !started.includes(name)),
    disabled: namesOf((one) => one.disabled),
    runningHere: namesOf((one) => one.started && one.nodes.includes(here)),
    leftoverConstraints: constraints.filter(({ leftover }) => leftover).map(({ id }) => id)
  }
}

export const getReachFacts = (
  { nodes }: ClusterStatus,
  { resources, constraints, members, resourceDefaults }: CibConfiguration
) => {
  const pings = resources.filter(({ agent }) => agent === 'ocf:pacemaker:ping')
  const attributes = pings.map(({ parameters }) => parameters.get('name') ?? 'pingd')
  const written = (name: NodeName): readonly number[] => {
    const node = nodes.find((one) => one.name === name)
    return attributes.map((attribute) => Number(node?.attributes.get(attribute) ?? Number.NaN))
  }
  const rules = constraints.flatMap(({ places = { resources: [], rules: [] } }) =>
    places.rules
      .filter((rule) => rule.attributes.some((one) => attributes.includes(one)))
      .map(({ score }) => ({
        placed: places.resources.flatMap((name) => [name, ...(members.get(name) ?? [])]),
        score:
          typeof score === 'number' ? score : Math.max(0, ...nodes.map((node) => readScore(node.attributes.get(score))))
      }))
  )
  // A ban wins against any stickiness. With equal scores, a resource stays.
  const tooSticky = resources.flatMap(({ name, stickiness = resourceDefaults.get('resource-stickiness') }) => {
    const scores = rules.flatMap(({ placed, score }) => (placed.includes(name) ? score : []))
    const gain = scores.reduce((sum, score) => sum + Math.abs(score), 0)
    const stays = gain > 0 && gain <= readScore(stickiness) && scores.every((score) => score > -maxScore)
    return stays ? `${name} (resource-stickiness ${stickiness}, ping ${gain})` : []
  })
  return {
    tooSticky,
    pinged: unique(pings.flatMap(({ parameters }) => parameters.get('host_list')?.match(/\S+/g) ?? [])),
    reaching: nodeNames.filter((name) => pings.length > 0 && written(name).every((value) => value > 0)),
    unreaching: nodeNames.filter((name) => written(name).some((value) => value <= 0)),
    placedByReach: unique(rules.flatMap(({ placed }) => placed))
  }
}
