import { hostPorts, type Topology } from '../../../base/topology.ts'
import { keepLines, type ProbeSection, type SectionOutput, splitLines, timedOut } from '../../probe.ts'
import { script } from '../../shell.ts'

export const ntpAnswerWords = ['answers', 'unsynchronised', 'refused', 'silent'] as const
export type NtpAnswerWord = (typeof ntpAnswerWords)[number]

export interface TimeServer {
  readonly address: string
  readonly port: number
}

export const getTimeSource = ({ labHost }: Topology): TimeServer => ({ address: labHost, port: hostPorts.time })

const packetBytes = 48

/** Sends an NTP request to each server. On a local network an answer takes a thousandth of the time limit. */
export const timeSection = (serversOf: (topology: Topology) => readonly TimeServer[]): ProbeSection => ({
  command: ({ topology }) => script('systems/chrony/query-ntp.pl', 'timeout=0.7', ...serversOf(topology).map(keyOf)),
  waits: true,
  excerpt: keepLines(/^#/)
})

const answerLine = /^(?<address>[\d.]{7,15}) (?<port>\d{1,5}) (?<code>\d{1,3}) (?:-|\d+\.\d{6} (?<packet>[0-9a-f]*))$/

/** Reads the answers by server. The result is undefined unless the output has exactly one line for each server. */
export const readNtpAnswers = (
  { output, exitCode }: SectionOutput,
  servers: readonly TimeServer[]
): ((server: TimeServer) => NtpAnswerWord) | undefined => {
  if (exitCode !== 0) return undefined
  const answers = new Map<string, NtpAnswerWord>()
  for (const line of splitLines(output).filter((text) => text.trim() !== '' && !text.startsWith('# '))) {
    const { address, port, code, packet = '' } = answerLine.exec(line)?.groups ?? {}
    const key = `${address}:${port}`
    if (code === undefined || answers.has(key)) return undefined
    answers.set(key, readAnswer(Number(code), packet))
  }
  const wanted = servers.map(keyOf)
  if (answers.size !== wanted.length || !wanted.every((key) => answers.has(key))) return undefined
  return (server) => answers.get(keyOf(server)) ?? 'silent'
}

const keyOf = ({ address, port }: TimeServer): string => `${address}:${port}`

const serverMode = 4

const readAnswer = (code: number, packet: string): NtpAnswerWord => {
  if (timedOut.includes(code)) return 'silent'
  if (packet === '') return 'refused'
  const bytes = Buffer.from(packet, 'hex')
  const first = bytes[0] ?? 0
  // Another protocol uses the port.
  if (bytes.length < packetBytes || (first & 7) !== serverMode) return 'silent'
  const stratum = bytes[1] ?? 0
  const isSynchronised = first >> 6 !== 3 && stratum >= 1 && stratum <= 15
  return isSynchronised ? 'answers' : 'unsynchronised'
}
