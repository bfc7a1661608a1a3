// The parts of a probe for an API that uWSGI serves on each controller, and HAProxy at the VIP.

import * as z from 'zod'
import { nodeNames } from '../../../topology.ts'
import type { ProbeContext } from '../../context.ts'
import { httpSection, readHttpAnswer, vipHttpSection } from '../../debian/endpoint.ts'
import { boundWords, classifyBinding, readSockets, socketsSection } from '../../debian/sockets.ts'
import type { ProbeSection, SectionOutput } from '../../probe.ts'
import { findSocket, showServers, showState } from '../haproxy/socket.ts'
import { readHaproxyState, selectServing } from '../haproxy/stats.ts'

export interface Api {
  readonly port: number
  /** Answers without a token. */
  readonly path: string
  /**
   * A request with false credentials: its path, and the arguments of curl. The API can refuse it with 401 only after it has
   * asked what it depends on. It needs no password, and changes nothing.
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
    }
  }) satisfies Record<string, ProbeSection>

export const controllers = z.array(z.enum(nodeNames))

export const apiFacts = {
  sockets: { bound: z.enum(boundWords) },
  answer: { answers: z.boolean() },
  vip: { answersAtVip: z.boolean() },
  stranger: {
    /** The HTTP status for false credentials; 0 without an answer. */
    strangerStatus: z.number()
  },
  balancer: {
    /** The controllers that this controller's running HAProxy knows for the port. */
    servers: controllers,
    /** Those that get requests, and have passed a health check over HTTP. */
    balanced: controllers,
    backups: controllers,
    unchecked: controllers,
    /** Servers that are down, each with the result of its last health check. */
    down: z.array(z.string())
  }
} as const

/** Undefined if ss failed. */
export const readApi = (
  { port }: Api,
  sections: Readonly<Record<keyof ReturnType<typeof apiSections>, SectionOutput>>,
  context: ProbeContext
) => {
  const { vip, nodes } = context.topology
  const sockets = readSockets(sections.sockets)?.filter((one) => one.port === port && one.address !== vip)
  if (sockets === undefined) return undefined
  const state = readHaproxyState(sections.balancer.output)
  const servers = state?.servers ?? []
  const among = (some: typeof servers) =>
    nodeNames.filter((name) => some.some(({ address }) => address === `${nodes[name].management}:${port}`))
  return {
    /** Seconds since HAProxy was reloaded, or has changed its mind about a server. */
    changedSecondsAgo: Math.min(state?.uptime ?? Number.POSITIVE_INFINITY, ...servers.map(({ changed }) => changed)),
    facts: {
      bound: classifyBinding(
        sockets.map(({ address }) => address),
        context
      ),
      answers: readHttpAnswer(sections.answer)?.status === 200,
      answersAtVip: readHttpAnswer(sections.vip)?.status === 200,
      strangerStatus: Number(/^(\d{3})\s*$/m.exec(sections.stranger.output)?.[1] ?? 0),
      servers: among(servers),
      balanced: among(selectServing(servers).filter(({ check }) => check.startsWith('L7'))),
      backups: among(servers.filter(({ backup }) => backup)),
      unchecked: among(servers.filter(({ check }) => check === '' || check === 'L4OK')),
      down: servers.flatMap(({ name, status, check, code }) =>
        status.startsWith('DOWN') ? `${name} ${check} ${code}`.trim() : []
      )
    }
  }
}
