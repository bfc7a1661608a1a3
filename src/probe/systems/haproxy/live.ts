import type { SectionOutput } from '../../probe.ts'
import { limit, maxNames, safeName } from '../../pulse/limits.ts'
import { defineLive } from '../../pulse/live-system.ts'
import { file, maxFileBytes } from './configuration.ts'
import { en } from './live.en.ts'
import { zhCN } from './live.zh-CN.ts'
import { isUp, readHaproxyState, servingOf } from './stats.ts'

/** The socket in Debian's configuration. */
const usualSocket = '/run/haproxy/admin.sock'

/** Shell command that prints the path of the first socket in a configuration. */
const findSocket = `sed -nE 's,^[[:space:]]*stats[[:space:]]+socket[[:space:]]+(unix@)?(/[A-Za-z0-9_./-]+)([[:space:]].*)?$,\\2,p' | head -n 1`

/** Shell text that asks the running HAProxy for its state, in a form that `readHaproxyState` reads. */
const askState = `socket=${usualSocket}
[ -S "$socket" ] || socket=$(${limit} head -c ${maxFileBytes} ${file} | ${findSocket})
${limit} socat -t 1 - "UNIX-CONNECT:$socket" <<COMMANDS
show info;show stat
COMMANDS`

const read = ({ output, exitCode }: SectionOutput) => {
  const servers = exitCode === 0 ? readHaproxyState(output)?.servers : undefined
  if (servers === undefined) return undefined
  const serving = new Set([...Map.groupBy(servers, ({ proxy }) => proxy).values()].flatMap(servingOf))
  return servers.slice(0, maxNames).map((server) => ({
    name: safeName(`${server.proxy}/${server.name}`),
    up: isUp(server),
    serving: serving.has(server)
  }))
}

export const haproxyLive = defineLive({
  words: { en, 'zh-CN': zhCN },
  row: 7,
  rank: 6,
  units: ['haproxy'],
  processes: ['haproxy'],
  questions: { servers: { every: 2, calm: 3, script: askState, read } },
  cell: ({ servers = [] }) => {
    const up = servers.filter((server) => server.up).length
    const text = { key: 'servers', count: `${up}/${servers.length}` } as const
    if (up === servers.length) return { tone: 'good', text }
    return { tone: servers.some(({ serving }) => serving) ? 'warning' : 'bad', text }
  },
  changes: ({ servers: before = [] }, { servers: after = [] }) => {
    const wasUp = new Map(before.map(({ name, up }) => [name, up]))
    return after.flatMap(({ name, up }) =>
      (wasUp.get(name) ?? up) === up ? [] : [{ key: up ? 'up' : 'down', server: name } as const]
    )
  }
})
