import { type NodeName, nodeNames } from '../../../base/topology.ts'
import type { ProbeContext } from '../../context.ts'
import type { ProbeSection, SectionOutput } from '../../probe.ts'

const port = 3306

/**
 * This section prints the connections of all HAProxy processes to databases. After a reload, an old process keeps its
 * clients, and the statistics socket does not show them.
 */
export const clientsSection: ProbeSection = { command: `ss -Htnp state established 'dport = :${port}' | grep haproxy` }

const readPeers = (output: string): readonly string[] =>
  [...output.matchAll(/([\d.]{7,15})\]?:\d+\s+users:\(\("haproxy"/g)].map(([, address = '']) => address)

/** Reads the controllers to whose databases HAProxy is connected, in the order of their names. */
export const readClients = ({ output }: SectionOutput, { topology }: ProbeContext): readonly NodeName[] => {
  const connected = readPeers(output)
  return nodeNames.filter((name) => Object.values(topology.nodes[name]).some((address) => connected.includes(address)))
}
