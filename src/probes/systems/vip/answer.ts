// This module reads a database's answer to a login at the VIP. An open port proves nothing, as HAProxy also accepts
// connections while all servers are down. Nor does the greeting: with `send-proxy` it arrives, and logins fail.

import type { SectionOutput } from '../../probe.ts'

/** A database client's connection to the VIP has one of these results. */
export const answerWords = [
  'greeted',
  'turned-away',
  'closed',
  'silent',
  'refused',
  'timed-out',
  'unreachable',
  'other'
] as const

/** In `cat -v`, a first packet of less than 64 KiB starts with three bytes of length and the number 0. */
const packetStart = String.raw`^(?:(?:M-)?(?:\^[@-_?]|[^])){2}\^@\^@`

/**
 * MariaDB and MySQL greet with protocol 10, and then the server's version, which is any text. MariaDB 10 puts `5.5.5-`
 * before the version, and Debian 13 adds ` from Debian`.
 */
const greeting = new RegExp(String.raw`${packetStart}\n[ -~]+?\^@`)

/** The server may send an error instead of a greeting: too many connections, or this host is locked out. */
const refusal = new RegExp(String.raw`${packetStart}M-\^\?`)

/** This pattern finds the text of the last error packet, which is the first packet or the answer to the login. */
const errorPacket = /\^@\^@\^[@AB]M-\^\?(?:(?:M-)?(?:\^[@-_?]|[\s\S])){2}(?:#\w{5})?([A-Z](?:(?!\^@|M-)[ -~]){9,300})$/m

/** The probe's user does not exist. A server that says so has read the whole login, and would let a real user in. */
const findError = (response: string): string | undefined => {
  const text = errorPacket.exec(response)?.[1]
  return text?.startsWith("Access denied for user 'quorate-probe'") ? undefined : text
}

const answerSigns: readonly (readonly [RegExp, (typeof answerWords)[number]])[] = [
  [/connection refused/i, 'refused'],
  [/unreachable|no route to host/i, 'unreachable'],
  [/timed out/i, 'timed-out'],
  // The server may reset the connection before the client has seen that it is open.
  [/reset by peer|broken pipe/i, 'closed']
]

const classify = ({ output }: SectionOutput): (typeof answerWords)[number] | undefined => {
  const { received, end } = /^(?<received>[\s\S]*?)\nend (?<end>\d{1,3})\s*$/.exec(output)?.groups ?? {}
  if (received === undefined || end === undefined) return output.startsWith('No route') ? 'unreachable' : undefined
  const tooLate = end === '124' || end === '137'
  if (!received.startsWith('connected\n')) {
    return answerSigns.find(([sign]) => sign.test(received))?.[1] ?? (tooLate ? 'timed-out' : undefined)
  }
  const response = received.slice('connected\n'.length)
  if (greeting.test(response)) return findError(response) === undefined ? 'greeted' : 'turned-away'
  if (refusal.test(response)) return 'turned-away'
  // A connection that was closed in the middle of a packet gave no answer.
  if (response.trim() === '' || /reset by peer|broken pipe/i.test(response)) return tooLate ? 'silent' : 'closed'
  return 'other'
}

export const readAnswer = (section: SectionOutput) => {
  const answer = classify(section)
  return answer && { answers: answer === 'greeted', answer, loginError: findError(section.output) }
}
