import { type NodeName, nodeNames } from '../../../base/topology.ts'
import type { ProbeContext } from '../../context.ts'
import type { Service } from './configured.ts'
import { describeServers, findServerController } from './configured.ts'
import { databasePort } from './sections.ts'
import { type HaproxyState, isUp, type ServerState, selectServing } from './stats.ts'
import { type Candidate, type Choice, countNextWriters, countWriters, selectPreferred } from './writers.ts'

/** Finds the state of a service's servers, by the backend's name in the file, or by the port of its servers. */
export const findRunningServers = (
  state: HaproxyState | undefined,
  port: number,
  service: Service | undefined
): readonly ServerState[] => {
  const all = state?.servers ?? []
  const named = all.filter(({ proxy }) => proxy === service?.backend.name)
  if (named.length > 0) return named
  const proxy = all.find(({ address }) => address.endsWith(`:${port}`))?.proxy
  return all.filter((server) => server.proxy === proxy)
}

const hostOf = (address: string): string => address.replace(/:\d+$/, '').replace(/^\[(.*)\]$/, '$1')

/** Finds the servers' controllers. A socket of level `user` shows no addresses, so the file's addresses are used. */
const controllersOf = (
  servers: readonly ServerState[],
  service: Service | undefined,
  context: ProbeContext
): NodeName[] => {
  const controllerOf = ({ address, name }: ServerState): NodeName | undefined => {
    const written = service?.backend.servers.find((server) => server.name === name)?.host
    const hosts = address === '' ? [written ?? '', name] : [hostOf(address), name]
    return hosts.map((host) => findServerController(host, context)).find((found) => found !== undefined)
  }
  return [...new Set(servers.flatMap((server) => controllerOf(server) ?? []))]
}

const spellState = ({ name, status, check, code }: ServerState): string =>
  `${name}: ${[status, check, code].filter((word) => word !== '').join(' ')}`

export const getRunningFacts = (
  state: HaproxyState | undefined,
  servers: readonly ServerState[],
  database: Service | undefined,
  context: ProbeContext
) => {
  if (state === undefined) return {}
  const down = servers.filter((server) => !isUp(server))
  return {
    backendState: servers[0] && state.backends.get(servers[0].proxy),
    upServers: controllersOf(servers.filter(isUp), database, context),
    downServers: controllersOf(down, database, context),
    serverStates: servers.map(spellState),
    failedChecks: [...new Set(down.map(({ check }) => check))],
    serving: controllersOf(selectServing(servers), database, context),
    misled: servers.flatMap(({ name, address }) => {
      const written = database?.backend.servers.find((server) => server.name === name)?.host ?? ''
      const isAstray = address !== '' && findServerController(hostOf(address), context) === undefined
      return isAstray && nodeNames.some((one) => one === written) ? [`${written} ${hostOf(address)}`] : []
    }),
    maintained: controllersOf(
      servers.filter(({ status }) => /^(?:MAINT|DRAIN)$/.test(status)),
      database,
      context
    )
  }
}

/** Finds how the running HAProxy chooses a database, or what the file says if HAProxy does not answer. */
export const getChoiceFacts = (
  state: HaproxyState | undefined,
  running: readonly ServerState[],
  database: Service | undefined,
  context: ProbeContext
) => {
  if (database === undefined) return { writers: 0, nextWriters: 0, preferred: [], reserves: 0 }
  const written = describeServers(database, context)
  const disabled = database.backend.servers.flatMap((server) => (server.disabled ? [server.name] : []))
  const choice: Choice = {
    balance: state?.balances.get(running[0]?.proxy ?? '') ?? database.backend.balance,
    allBackups: database.backend.allBackups,
    sticksTogether: database.backend.sticksTogether
  }
  const factsOf = <T extends Candidate>(servers: readonly T[], controllers: (some: readonly T[]) => NodeName[]) => {
    const writers = countWriters(servers, choice)
    return {
      writers,
      nextWriters: countNextWriters(servers, choice),
      preferred: controllers(selectPreferred(servers, choice)).toSorted(),
      reserves: servers.length - writers
    }
  }
  return running.length === 0
    ? factsOf(written.enabled, written.controllers)
    : factsOf(
        running.filter(({ name }) => !disabled.includes(name)),
        (some) => controllersOf(some, database, context)
      )
}

/** Finds the lowest limit for clients: of the whole process, of the frontend, or of the serving servers. */
export const getLimitFacts = (
  state: HaproxyState | undefined,
  running: readonly ServerState[],
  database: Service | undefined,
  written: number | undefined
) => {
  const limits =
    state === undefined
      ? [written, database?.maxConnections]
      : [state.maxConnections, state.frontendLimits.get(database?.name ?? '')]
  const serving = selectServing(running)
  const atServers = serving.reduce((sum, server) => sum + (server.maxConnections ?? Number.POSITIVE_INFINITY), 0)
  const limit = Math.min(
    ...limits.filter((most) => most !== undefined),
    serving.length === 0 ? Number.POSITIVE_INFINITY : atServers
  )
  return { connectionLimit: Number.isFinite(limit) ? limit : undefined }
}

/** Finds the databases that have clients but get no new ones. A health check at the same port looks like a client. */
export const findStrayClients = (
  connected: readonly NodeName[],
  running: readonly ServerState[],
  database: Service | undefined,
  context: ProbeContext
): NodeName[] => {
  if (database === undefined || running.length === 0) return []
  const written = describeServers(database, context)
  if (written.healthCheckPorts.includes(databasePort)) return []
  // The stick table remembers where clients are sent. That may be any server, but only one server.
  if (database.backend.sticksTogether) return connected.length > 1 ? [...connected] : []
  const serving = controllersOf(selectServing(running), database, context)
  return serving.length === 0 ? [] : connected.filter((name) => !serving.includes(name))
}

export const getRunningApiFacts = (
  state: HaproxyState | undefined,
  servers: readonly ServerState[],
  api: Service | undefined,
  context: ProbeContext
) => {
  if (state === undefined) return {}
  return {
    apiUpServers: controllersOf(servers.filter(isUp), api, context).toSorted(),
    apiDownServers: controllersOf(
      servers.filter((server) => !isUp(server)),
      api,
      context
    ),
    apiServerStates: servers.map(spellState)
  }
}

/**
 * Finds servers that go down and up again and again, with HAProxy's count: at least five times, more than once a
 * minute, and within the last seconds. A boot and the lesson's exercises take a server down four times. The short time
 * lets a check pass soon after a learner has restarted a server on purpose.
 */
export const findFlapping = (state: HaproxyState | undefined, servers: readonly ServerState[]): string[] =>
  servers.flatMap(({ proxy, name, downs, changed }) =>
    downs >= 5 && (state?.uptime ?? 0) < 60 * downs && changed <= 12 ? `${proxy}/${name} (${downs})` : []
  )
