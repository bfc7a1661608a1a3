import { type NodeName, nodeNames } from '../../../topology.ts'
import { inPerl } from '../../ask/needs.ts'
import type { ProbeContext } from '../../context.ts'
import { linesOf, type ProbeSection, type SectionOutput } from '../../probe.ts'

const port = 3306

/**
 * The connections of HAProxy to databases, from all of its processes: after a reload, an old one keeps its clients, and
 * the statistics socket does not show them. The kernel's table names the user of each connection.
 */
export const clientsSection: ProbeSection = {
  command: () => `ss -Htnp state established 'dport = :${port}' | grep haproxy`,
  // Addresses in the notation of /proc/net/tcp, which itself takes much longer to read.
  ...inPerl(
    'database_clients',
    String.raw`0, join "",
  (map { sprintf "to %08X %d\n", unpack("V", pack "C4", split /\./, $_->{peer}), $_->{user} }
    grep { $_->{other} eq "${port}" && $_->{peer} =~ /^\d/ } @{established() // return 1}),
  map { "user $_\n" } map { beginning("/proc/$_/status", 1024) =~ /^Uid:.*\s(\d+)$/m } processes_named("haproxy")`,
    { processes: ['haproxy'], sockets: [] }
  ),
  excerpt: (output) =>
    connectionsIn(output)
      .map((address) => `${address}:${port}`)
      .join('\n')
}

/** The kernel writes the four bytes of an address in the order of the processor, which is the reverse. */
const addressOf = (hex: string): string =>
  (hex.match(/../g) ?? [])
    .map((byte) => Number.parseInt(byte, 16))
    .reverse()
    .join('.')

/** The addresses at the other end, one for each connection. */
const connectionsIn = (output: string): readonly string[] => {
  const lines = linesOf(output)
  const users = new Set(lines.flatMap((line) => /^user (\d{1,10})$/.exec(line)?.[1] ?? []))
  // The first process belongs to root, who may be a client as well; the others do the work.
  if (users.size > 1) users.delete('0')
  return lines.flatMap((line) => {
    const { hex, user } = /^to (?<hex>[0-9A-F]{8}) (?<user>\d{1,10})$/.exec(line)?.groups ?? {}
    return hex === undefined || user === undefined || !users.has(user) ? [] : [addressOf(hex)]
  })
}

/** The controllers to whose databases HAProxy is connected, in the order of their names. */
export const readClients = ({ output }: SectionOutput, { topology }: ProbeContext): readonly NodeName[] => {
  const connected = connectionsIn(output)
  return nodeNames.filter((name) => Object.values(topology.nodes[name]).some((address) => connected.includes(address)))
}
