import { type NodeName, nodeNames } from '../../../base/topology.ts'
import type { ProbeContext } from '../../context.ts'
import { type ProbeSection, type SectionOutput, splitLines } from '../../probe.ts'
import { script } from '../../shell.ts'

/** These words describe the connection to another controller on port 4567. */
export const peerWords = ['connected', 'open', 'refused', 'silent'] as const
export type PeerWord = (typeof peerWords)[number]

const port = 4567

const others = ({ node }: ProbeContext): readonly NodeName[] => nodeNames.filter((name) => name !== node)

/** This section prints the existing connections, and tries to connect to each other controller that has none. */
export const peersSection: ProbeSection = {
  command: `ss -Htn state established '( sport = :${port} or dport = :${port} )'`,
  after: (context) =>
    script(
      'systems/galera/try-peers.sh',
      ...others(context).map((name) => `${name}=${Object.values(context.topology.nodes[name]).join()}`)
    ),
  waits: true
}

export interface Peers {
  readonly namesOf: (word: PeerWord) => NodeName[]
  /** This controller has these addresses in the connections. */
  readonly ownAddresses: readonly string[]
}

/** Reads the output of `peersSection`. The result is undefined if its end is missing. */
export const readPeers = ({ output, exitCode }: SectionOutput, context: ProbeContext): Peers | undefined => {
  const lines = splitLines(output)
  if (exitCode !== 0 || lines.findLast((line) => line !== '') !== 'done') return undefined
  const plain = (address: string): string => address.replace(/^\[(?:::ffff:)?(.*)\]$/, '$1')
  const connections = lines.flatMap((line) => {
    const { own, other } = /^\d+\s+\d+\s+(?<own>\S{1,60}):\d+\s+(?<other>\S{1,60}):\d+\s*$/.exec(line)?.groups ?? {}
    return own === undefined || other === undefined ? [] : [{ own: plain(own), other: plain(other) }]
  })
  const asked = lines.flatMap((line) => {
    const { name, answer } = /^asked (?<name>\S+) \S+ (?<answer>.*)$/.exec(line)?.groups ?? {}
    return name === undefined || answer === undefined ? [] : [{ name, answer }]
  })
  const wordFor = (name: NodeName): PeerWord | undefined => {
    const { management, cluster } = context.topology.nodes[name]
    if (connections.some(({ other }) => other === management || other === cluster)) return 'connected'
    const answers = asked.flatMap((one) => (one.name === name ? [one.answer] : []))
    if (answers.length === 0) return undefined
    if (answers.includes('open')) return 'open'
    return answers.some((answer) => /refused/i.test(answer)) ? 'refused' : 'silent'
  }
  const words = new Map(others(context).map((name) => [name, wordFor(name)] as const))
  if ([...words.values()].includes(undefined)) return undefined
  return {
    namesOf: (word) => nodeNames.filter((name) => words.get(name) === word),
    ownAddresses: [
      ...new Set(
        connections
          .filter(({ other }) =>
            others(context).some((name) => Object.values(context.topology.nodes[name]).includes(other))
          )
          .map(({ own }) => own)
      )
    ]
  }
}
