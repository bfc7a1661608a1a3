import { type NodeName, nodeNames } from '../../../base/topology.ts'
import type { ProbeContext } from '../../context.ts'
import { isWildcard, type Socket } from '../../debian/sockets.ts'
import type { HaproxyProxy, HaproxyServer } from './configuration.ts'
import { databasePort } from './sections.ts'

/** By the kernel's default, TCP asks after this time whether an idle connection still has another end. */
const keptAliveSeconds = 7200

export const isAtVip = (
  wanted: number,
  { address, port }: Pick<Socket, 'address' | 'port'>,
  { topology }: ProbeContext
) => port === wanted && (address === topology.vip || isWildcard(address))

/** A service is a proxy for clients together with its servers: a frontend and its backend, or a `listen`. */
export interface Service
  extends Pick<HaproxyProxy, 'name' | 'mode' | 'binds' | 'timeouts' | 'keepsAlive' | 'maxConnections'> {
  readonly port: number
  readonly backend: HaproxyProxy
}

/** Finds the service on a port of the VIP, or else on that port of any address, or else with servers on that port. */
export const findServiceAt = (
  port: number,
  proxies: readonly HaproxyProxy[],
  context: ProbeContext
): Service | undefined => {
  const all = proxies.flatMap((proxy): Service[] => {
    if (proxy.kind === 'backend') return []
    const backend =
      proxy.kind === 'listen' && proxy.servers.length > 0
        ? proxy
        : proxies.find(({ kind, name }) => kind !== 'frontend' && proxy.backends.includes(name))
    return [{ ...proxy, port, backend: backend ?? proxy }]
  })
  return (
    all.find(({ binds }) => binds.some((bind) => isAtVip(port, { address: bind.host, port: bind.port }, context))) ??
    all.find(({ binds }) => binds.some((bind) => bind.port === port)) ??
    all.find(({ backend }) => backend.servers.some((server) => server.port === port))
  )
}

export const findServerController = (host: string, { topology }: ProbeContext): NodeName | undefined =>
  nodeNames.find((name) => name === host || Object.values(topology.nodes[name]).includes(host))

export const describeServers = (service: Service, context: ProbeContext) => {
  const enabled = service.backend.servers.filter(({ disabled }) => !disabled)
  // A server without a port gets connections on the port of the frontend.
  const portOf = (server: HaproxyServer) => server.port ?? service.port
  const controllerOf = (server: HaproxyServer) =>
    portOf(server) === service.port ? findServerController(server.host, context) : undefined
  const checked = enabled.filter((server) => server.checked)
  return {
    enabled,
    active: enabled.filter(({ backup }) => !backup),
    controllers: (some: readonly HaproxyServer[]) => [...new Set(some.flatMap((server) => controllerOf(server) ?? []))],
    strangers: enabled
      .filter((server) => controllerOf(server) === undefined)
      .map(({ name, host, port }) => `${name} ${host}${port === undefined ? '' : `:${port}`}`),
    healthCheck: checked.length === 0 ? ('none' as const) : service.backend.healthCheck,
    healthCheckPorts: [...new Set(checked.map((server) => server.checkPort ?? portOf(server)))],
    unchecked: enabled.filter((server) => !server.checked).map(({ name }) => name)
  }
}

/** Finds the time-outs of a service for idle and for new connections, in seconds. */
const timeoutFacts = (service: Service | undefined) => {
  if (service === undefined) return {}
  const client = service.timeouts.get('client') ?? 0
  const server = service.backend.timeouts.get('server') ?? 0
  // TCP can find out that the other end is gone, too. The first limit ends the connection on both sides.
  const isKeptAlive = service.keepsAlive.size + service.backend.keepsAlive.size > 0
  const limits = [client, server, isKeptAlive ? keptAliveSeconds : 0].filter((seconds) => seconds > 0)
  // `timeout tunnel` replaces the two other time-outs as soon as data have passed in both directions.
  const tunnel = service.backend.timeouts.get('tunnel') ?? 0
  const idleTimeout = tunnel > 0 ? tunnel : limits.length === 0 ? 0 : Math.min(...limits)
  return {
    idleTimeout,
    idleForever: idleTimeout === 0,
    connectTimeout: service.backend.timeouts.get('connect') ?? 0
  }
}

export const getWrittenFacts = (database: Service | undefined, context: ProbeContext) => {
  const servers = database && describeServers(database, context)
  return {
    ...timeoutFacts(database),
    databaseBinds: (database?.binds ?? []).map(({ host, port }) => `${host}:${port}`),
    takesVip: (database?.binds ?? []).some(({ host, port }) => isAtVip(databasePort, { address: host, port }, context)),
    databaseMode: database?.mode,
    databaseBalance: database?.backend.balance,
    databaseServers: servers?.controllers(servers.enabled) ?? [],
    databaseStrangers: servers?.strangers ?? [],
    activeServers: servers?.active.length ?? 0,
    healthCheck: servers?.healthCheck,
    healthCheckPort: servers?.healthCheckPorts.length === 1 ? servers.healthCheckPorts[0] : undefined,
    uncheckedServers: servers?.unchecked ?? [],
    cutsWhenDown:
      servers === undefined || servers.enabled.length === 0
        ? undefined
        : servers.enabled.every((server) => server.cutsWhenDown)
  }
}

export const getWrittenApiFacts = (api: Service | undefined, context: ProbeContext) => {
  const servers = api && describeServers(api, context)
  return {
    apiProxy: api?.name,
    apiControllers: servers?.controllers(servers.active.filter(({ weight }) => weight > 0)).toSorted() ?? [],
    apiStrangers: servers?.strangers ?? [],
    apiHealthCheck: servers?.healthCheck,
    apiChecksDatabase: servers?.healthCheckPorts.some((port) => [databasePort, 9200].includes(port)) ?? false,
    apiUncheckedServers: servers?.unchecked ?? []
  }
}

/**
 * Finds addresses that several proxies listen on, such as `10.77.0.10:3306 (galera, compute)`. HAProxy accepts that
 * without a message, and the kernel gives each proxy a share of the clients.
 */
export const findBoundTwice = (proxies: readonly HaproxyProxy[]): string[] => {
  const all = proxies.flatMap(({ name, binds }) =>
    binds.map(({ host, port }) => ({ name, address: `${host}:${port}` }))
  )
  return [...Map.groupBy(all, ({ address }) => address)].flatMap(([address, same]) => {
    const names = [...new Set(same.map(({ name }) => name))]
    return names.length > 1 ? `${address} (${names.join(', ')})` : []
  })
}

/** Finds frontends that name no backend. HAProxy accepts them without a message. */
export const findDeadEnds = (...services: readonly (Service | undefined)[]): string[] =>
  services.flatMap((service) => (service?.backend.kind === 'frontend' ? service.name : []))
