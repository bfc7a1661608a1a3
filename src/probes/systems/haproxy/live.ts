import { nodeNames } from '../../../base/topology.ts'
import type { ProbeContext } from '../../context.ts'
import { cleanName, limit, maxNames } from '../../live/limits.ts'
import { defineLive } from '../../live/live-system.ts'
import type { SectionOutput } from '../../probe.ts'
import { joinWords } from '../../shell.ts'
import { en } from './live.en.ts'
import { zhCN } from './live.zh-CN.ts'
import { findSocket } from './socket.ts'
import { isUp, readHaproxyState, selectServing } from './stats.ts'

/** Asks the running HAProxy for its state. The socket of Debian's configuration is found without starting a program. */
const queryState = joinWords(
  'socket=/run/haproxy/admin.sock; [ -S $socket ] || socket=$(',
  findSocket,
  `)\n${limit} socat -t 1 - "UNIX-CONNECT:$socket" <<END\nshow info;show stat\nEND`
)

const databasePort = 3306

const read = ({ output, exitCode }: SectionOutput, { topology }: ProbeContext) => {
  const servers = exitCode === 0 ? readHaproxyState(output)?.servers : undefined
  if (servers === undefined) return undefined
  const serving = new Set([...Map.groupBy(servers, ({ proxy }) => proxy).values()].flatMap(selectServing))
  return servers.slice(0, maxNames).map((server) => ({
    name: cleanName(`${server.proxy}/${server.name}`),
    up: isUp(server),
    serving: serving.has(server),
    database: nodeNames.find((node) =>
      Object.values(topology.nodes[node]).some((address) => server.address === `${address}:${databasePort}`)
    )
  }))
}

export const haproxyLive = defineLive({
  words: { en, 'zh-CN': zhCN },
  row: 7,
  rank: 6,
  units: ['haproxy'],
  processes: ['haproxy'],
  queries: { servers: { every: 1, calm: 3, script: queryState, read } },
  cell: ({ servers = [] }) => {
    const up = servers.filter((server) => server.up).length
    const text = { key: 'servers', count: `${up}/${servers.length}` } as const
    if (up === servers.length) return { tone: 'good', text }
    return { tone: servers.some(({ serving }) => serving) ? 'warning' : 'bad', text }
  },
  picture: ({ servers = [] }) => ({
    writers: servers.flatMap(({ name, serving, database }) =>
      serving && database ? { node: database, line: `${name.replace('/', ',')},UP` } : []
    )
  }),
  changes: ({ servers: before = [] }, { servers: after = [] }) => {
    const wasUp = new Map(before.map(({ name, up }) => [name, up]))
    return after.flatMap(({ name, up }) =>
      (wasUp.get(name) ?? up) === up ? [] : [{ key: up ? 'up' : 'down', server: name } as const]
    )
  }
})
