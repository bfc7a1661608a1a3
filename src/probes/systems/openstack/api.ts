// This module has the parts of a probe for an API that uWSGI serves on each controller, and HAProxy at the VIP.

import * as z from 'zod'
import { nodeNames, type Topology } from '../../../base/topology.ts'
import type { ProbeContext } from '../../context.ts'
import { httpSection, readHttpAnswer, vipHttpSection } from '../../debian/endpoint.ts'
import { boundWords, classifyBinding, readSockets, socketsSection } from '../../debian/sockets.ts'
import type { ProbeSection, SectionOutput } from '../../probe.ts'
import { serverKeywords } from '../haproxy/options.ts'
import { readRemarks, readValidity } from '../haproxy/output.ts'
import { findFlapping } from '../haproxy/running.ts'
import { haproxySections } from '../haproxy/sections.ts'
import { findSocket, showServers, showState } from '../haproxy/socket.ts'
import { readHaproxyState, selectServing } from '../haproxy/stats.ts'
import { classifyUrl } from './service.ts'

export interface Api {
  readonly port: number
  /** The API answers at this path without a token. */
  readonly path: string
  /**
   * This path and these arguments of curl make a request with false credentials. The API can refuse the request with
   * 401 only after it has asked what it depends on. The request needs no password, and changes nothing.
   */
  readonly stranger: readonly [path: string, curl: string]
}

const ownAddress = ({ node, topology }: ProbeContext): string => topology.nodes[node].management

export const apiSections = ({ port, path, stranger }: Api) =>
  ({
    sockets: socketsSection([port]),
    answer: httpSection(ownAddress, port, path),
    vip: { ...vipHttpSection(port, path), explains: true },
    stranger: {
      explains: true,
      command: (context) =>
        `curl -q -sS --max-time 3 -w '\\n%{http_code}\\n' ${stranger[1]} http://${ownAddress(context)}:${port}${stranger[0]} 2>&1 | tail -c 600`,
      waits: true
    },
    balancer: {
      explains: true,
      find: findSocket,
      command: `${showState} 2>&1 | grep -E '^(Version|Uptime_sec|# px|$)|:${port},|socat'`,
      excerpt: showServers
    },
    validity: { ...haproxySections.validity, explains: true }
  }) satisfies Record<string, ProbeSection>

/** Describes the lines that decide where an API listens, and how HAProxy treats it. */
export const apiOptions = ({ port }: Api) =>
  [
    { names: ['DAEMON_ARGS'], explains: ['bound'] },
    {
      names: ['bind', 'mode', 'http-request', ...serverKeywords],
      block: new RegExp(`:${port}\\b`),
      explains: ['balanced', 'answersAtVip', 'listensAtVip', 'flapping']
    }
  ] as const

/** Finds the catalogue's URLs at which a client does not find the API. HAProxy speaks plain HTTP at the usual port. */
export const findStrayEndpoints = (
  { port, path }: Api,
  urls: readonly string[],
  topology: Topology,
  sockets: SectionOutput
): string[] =>
  urls.filter((url) => {
    const [, tls, written] = /^http(s?):\/\/[^/]*(.*?)\/?$/.exec(url) ?? []
    const others = (readSockets(sockets) ?? []).filter((one) => one.address === topology.vip && one.port !== port)
    const ports = tls ? others.map((one) => one.port) : [port]
    return !ports.some((one) => classifyUrl(url, topology, one) === 'vip') || (written !== '' && written !== path)
  })

export const controllers = z.array(z.enum(nodeNames))

export const apiFacts = {
  sockets: { bound: z.enum(boundWords), listensAtVip: z.boolean() },
  answer: { answers: z.boolean() },
  vip: { answersAtVip: z.boolean() },
  stranger: {
    /** False credentials get this HTTP status. The value is 0 without an answer. */
    strangerStatus: z.number()
  },
  balancer: {
    /** This controller's running HAProxy knows these controllers for the port. */
    servers: controllers,
    /** These controllers get requests, and have passed a health check over HTTP. */
    balanced: controllers,
    flapping: z.array(z.string())
  },
  /** HAProxy would not start with its file because of these errors. */
  validity: { balancerErrors: z.array(z.string()) }
} as const

/** uWSGI listens before it has loaded the application. */
export const apiTransitions = [
  { sign: 'start', when: { active: true, bound: 'management', strangerStatus: 0 } }
] as const

export const readApi = (
  { port }: Api,
  sections: Readonly<Record<keyof ReturnType<typeof apiSections>, SectionOutput>>,
  context: ProbeContext
) => {
  const { vip, nodes } = context.topology
  const all = readSockets(sections.sockets)?.filter((one) => one.port === port)
  if (all === undefined) return undefined
  const sockets = all.filter(({ address }) => address !== vip)
  const state = readHaproxyState(sections.balancer.output)
  const servers = state?.servers ?? []
  const among = (some: typeof servers) =>
    nodeNames.filter((name) => some.some(({ address }) => address === `${nodes[name].management}:${port}`))
  return {
    /** This many seconds ago, HAProxy was reloaded or changed the state of a server. */
    changedSecondsAgo: Math.min(state?.uptime ?? Number.POSITIVE_INFINITY, ...servers.map(({ changed }) => changed)),
    /** These lists say why HAProxy does not balance over a server. */
    serverFaults: {
      backups: among(servers.filter(({ backup }) => backup)),
      unchecked: among(servers.filter(({ check }) => check === '' || check === 'L4OK')),
      down: servers.flatMap(({ name, status, check, code }) =>
        status.startsWith('DOWN') ? `${name} ${check} ${code}`.trim() : []
      )
    },
    facts: {
      bound: classifyBinding(
        sockets.map(({ address }) => address),
        context
      ),
      listensAtVip: all.some(({ address }) => address === vip),
      balancerErrors:
        readValidity(sections.validity).complaint === undefined ? [] : readRemarks(sections.validity).slice(0, 2),
      flapping: findFlapping(state, servers),
      answers: readHttpAnswer(sections.answer)?.status === 200,
      answersAtVip: readHttpAnswer(sections.vip)?.status === 200,
      strangerStatus: Number(/^(\d{3})\s*$/m.exec(sections.stranger.output)?.[1] ?? 0),
      servers: among(servers),
      balanced: among(selectServing(servers).filter(({ check }) => check.startsWith('L7')))
    }
  }
}
