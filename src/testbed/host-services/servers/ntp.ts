/**
 * This module has the packets of the Network Time Protocol (RFC 5905 §7.3) for a server without authentication.
 * Times are in milliseconds since 1970, with fractions.
 */

/** The response depends on these fields of a request. */
export interface TimeRequest {
  readonly version: 1 | 2 | 3 | 4
  /** The response repeats the client's poll exponent. */
  readonly poll: number
  /** The response returns these eight bytes, the client's transmit timestamp, as the origin timestamp. */
  readonly transmit: Buffer
}

export interface Exchange {
  readonly receivedAt: number
  readonly sentAt: number
}

const headerLength = 48
const clientMode = 3
const serverMode = 4

/** By RFC 7822 §3, an extension field has at least 16 bytes, and a last field with no code after it at least 28. */
const leastField = 16
const leastLastField = 28

/**
 * ntpd announces the local clock of a computer without a time source in this way (driver 127.127.1.x). Stratum 5 is
 * better than stratum 10, at which a controller serves its own clock when it has no source (chrony's `local`).
 */
const localClock = { stratum: 5, referenceId: Buffer.from([127, 127, 1, 1]) } as const

/** The precision of the clock is log2 of seconds, and means about 15 microseconds. */
const precision = -16

/** This value is one millisecond in the format of 16.16 bits, the time to read the clock and send the packet. */
const rootDispersion = 0x42

/** NTP's first era began in 1900. */
const secondsBefore1970 = 2_208_988_800

/**
 * Encodes a time in NTP's format, with 32 bits of seconds and 32 bits of fraction. The seconds start again
 * every 136 years, next in 2036. The format does not tell the era.
 */
export const encodeTimestamp = (milliseconds: number): Buffer => {
  const whole = Math.floor(milliseconds / 1000)
  const fraction = Math.floor(((milliseconds - whole * 1000) / 1000) * 2 ** 32)
  const bytes = Buffer.alloc(8)
  bytes.writeUInt32BE((((whole + secondsBefore1970) % 2 ** 32) + 2 ** 32) % 2 ** 32, 0)
  bytes.writeUInt32BE(Math.min(fraction, 2 ** 32 - 1), 4)
  return bytes
}

/** Tests whether only extension fields follow the header. A message authentication code could not be verified. */
const areFields = (rest: Buffer): boolean => {
  let at = 0
  while (at < rest.length) {
    const left = rest.length - at
    if (left < leastLastField) return false
    const length = rest.readUInt16BE(at + 2)
    if (length < leastField || length % 4 !== 0 || length > left) return false
    at += length
  }
  return true
}

const isVersion = (version: number): version is TimeRequest['version'] => version >= 1 && version <= 4

/** Parses a client's request. @returns undefined for every other packet */
export const parseRequest = (packet: Buffer): TimeRequest | undefined => {
  if (packet.length < headerLength) return undefined
  const first = packet.readUInt8(0)
  const version = (first >> 3) & 7
  if ((first & 7) !== clientMode || !isVersion(version)) return undefined
  const rest = packet.subarray(headerLength)
  if (rest.length > 0 && (version < 4 || !areFields(rest))) return undefined
  return { version, poll: packet.readInt8(2), transmit: Buffer.from(packet.subarray(40, 48)) }
}

/** The response has the version of the request. */
export const encodeResponse = ({ version, poll, transmit }: TimeRequest, { receivedAt, sentAt }: Exchange): Buffer => {
  const packet = Buffer.alloc(headerLength)
  // The first two bits are the leap indicator. They say that no second is about to be inserted or left out.
  packet.writeUInt8((version << 3) | serverMode, 0)
  packet.writeUInt8(localClock.stratum, 1)
  packet.writeInt8(poll, 2)
  packet.writeInt8(precision, 3)
  // The delay is zero, because the clock is this machine's own clock.
  packet.writeUInt32BE(0, 4)
  packet.writeUInt32BE(rootDispersion, 8)
  localClock.referenceId.copy(packet, 12)
  // The clock is its own reference, so the time of the last comparison is now.
  encodeTimestamp(receivedAt).copy(packet, 16)
  transmit.copy(packet, 24)
  encodeTimestamp(receivedAt).copy(packet, 32)
  encodeTimestamp(sentAt).copy(packet, 40)
  return packet
}
