import type { ProbeContext } from '../context.ts'
import { keepLines, type ProbeSection, type SectionOutput, sharedCommands, splitLines } from '../probe.ts'

/** These words say where a daemon listens. Loopback plus the management address counts as `management`. */
export const boundWords = ['management', 'loopback', 'everywhere', 'cluster', 'elsewhere', 'nothing'] as const
export type Bound = (typeof boundWords)[number]

/** Prints all listening sockets. The evidence shows only the sockets of the ports and of the programs. */
export const socketsSection = (ports: readonly number[], ...programs: readonly string[]): ProbeSection => ({
  uses: 'sockets',
  command: sharedCommands.sockets,
  excerpt: keepLines(new RegExp([...programs, ...ports.map((port) => `:${port} `)].join('|')))
})

export interface Socket {
  readonly protocol: 'tcp' | 'udp'
  readonly address: string
  readonly port: number
  /** A socket that belongs to the kernel has no program. */
  readonly program: string | undefined
}

const socketLine =
  /^(?<protocol>tcp|udp)\s+\S+\s+\d+\s+\d+\s+(?<address>\S*):(?<port>\d{1,5})\s+\S+(?:\s+users:\(\("(?<program>[^"]{1,64})")?/

/** This limit is far more than any controller has. */
const maxSockets = 2000

/** The result is undefined if any line cannot be parsed, because that line could be the important one. */
export const readSockets = ({ output, exitCode }: SectionOutput): readonly Socket[] | undefined => {
  const lines = splitLines(output).filter((line) => line.trim() !== '')
  if (exitCode !== 0 || lines.length > maxSockets) return undefined
  const sockets = lines.map((line): Socket | undefined => {
    const { protocol, address, port, program } = socketLine.exec(line)?.groups ?? {}
    if ((protocol !== 'tcp' && protocol !== 'udp') || address === undefined) return undefined
    // The replacements strip the brackets of `[::1]` and the interface of `10.0.0.1%eth0`.
    return { protocol, address: address.replace(/^\[|\]$/g, '').replace(/%.*/, ''), port: Number(port), program }
  })
  return sockets.every((socket) => socket !== undefined) ? sockets : undefined
}

export const spellSocket = ({ address, port }: Socket): string =>
  `${address.includes(':') ? `[${address}]` : address}:${port}`

/** Tells whether a socket with this address accepts connections to every address of the machine. */
export const isWildcard = (address: string): boolean => ['*', '0.0.0.0', '::', '::ffff:0.0.0.0', ''].includes(address)

const isLoopback = (address: string): boolean => /^(?:::ffff:)?127\./.test(address) || address === '::1'

/** Sums up the addresses on which a daemon listens by the worst of them. */
export const classifyBinding = (addresses: readonly string[], { node, topology }: ProbeContext): Bound => {
  const { management, cluster } = topology.nodes[node]
  if (addresses.length === 0) return 'nothing'
  if (addresses.some(isWildcard)) return 'everywhere'
  const beyond = addresses.filter((address) => !isLoopback(address))
  if (beyond.length === 0) return 'loopback'
  if (beyond.some((address) => address !== management && address !== cluster)) return 'elsewhere'
  return beyond.includes(cluster) ? 'cluster' : 'management'
}
