import { createSocket, type Socket } from 'node:dgram'
import { once } from 'node:events'
import * as fc from 'fast-check'
import { afterEach, describe, expect, it } from 'vitest'
import { readNtpAnswers, type TimeServer, timeSection } from '../../../../src/probes/systems/chrony/ntp.ts'
import { topology } from '../../recorded.ts'
import { printed, runsProbes } from '../../run-section.ts'

const one: TimeServer = { address: '10.77.0.1', port: 1123 }
const two: TimeServer = { address: '10.77.0.11', port: 123 }

/** An answer of a server whose clock showed so many seconds since 1970 when it was asked. */
const answer = (seconds: number, { leap = 0, stratum = 5, mode = 4 } = {}): Buffer => {
  const packet = Buffer.alloc(48)
  packet.writeUInt8((leap << 6) | (4 << 3) | mode, 0)
  packet.writeUInt8(stratum, 1)
  for (const at of [32, 40]) {
    packet.writeUInt32BE((Math.floor(seconds) + 2_208_988_800) % 2 ** 32, at)
    packet.writeUInt32BE(Math.floor((seconds % 1) * 2 ** 32), at + 4)
  }
  return packet
}

const line = ({ address, port }: TimeServer, asked: number, packet: Buffer | string, code = 0): string =>
  `${address} ${port} ${code} ${asked.toFixed(6)} ${packet.toString('hex')}`

const read = (lines: readonly string[], servers: readonly TimeServer[], exitCode = 0) =>
  readNtpAnswers({ output: lines.join('\n'), exitCode }, servers)

describe('the answer of a time server', () => {
  const now = 1_795_371_600.5

  it('is found by its server', () => {
    const answers = read([line(two, now, answer(now)), line(one, now, answer(now, { leap: 3 }))], [one, two])
    expect(answers?.(two)).toBe('answers')
    expect(answers?.(one)).toBe('unsynchronised')
  })

  it.each([
    ['no time to give', answer(now, { leap: 3 }), 0, 'unsynchronised'],
    ['no stratum', answer(now, { stratum: 0 }), 0, 'unsynchronised'],
    ['a stratum that is none', answer(now, { stratum: 16 }), 0, 'unsynchronised'],
    ['no answer of a server', answer(now, { mode: 3 }), 0, 'silent'],
    ['half an answer', answer(now).subarray(0, 40), 0, 'silent'],
    ['nothing in time', '', 124, 'silent'],
    ['a refusal', '', 1, 'refused']
  ] as const)('may be %s', (_, packet, code, word) => {
    expect(read([line(one, now, packet, code)], [one])?.(one)).toBe(word)
  })

  it('is rejected if it is missing, appears twice, or is from another server', () => {
    const whole = line(one, now, answer(now))
    expect(read([], [one])).toBeUndefined()
    expect(read([whole, whole], [one])).toBeUndefined()
    expect(read([whole, line(two, now, answer(now))], [one])).toBeUndefined()
    expect(read([whole], [one], 127)).toBeUndefined()
    expect(read([`${whole} and more`], [one])).toBeUndefined()
    expect(read([whole.replace(/\d+\.\d{6} /, '- ')], [one])).toBeUndefined()
  })

  it('never throws', { timeout: 60_000 }, async () => {
    await fc.assert(
      fc.property(fc.uint8Array({ maxLength: 100 }), fc.nat(255), (bytes, code) => {
        const word = read([line(one, now, Buffer.from(bytes), code)], [one])?.(one)
        if (bytes.length < 48) expect(word).not.toBe('answers')
      })
    )
    await fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => {
        expect(read([text], [one])).toBeUndefined()
      })
    )
  })
})

describe('an NTP request', runsProbes, () => {
  const sockets: Socket[] = []
  afterEach(() => {
    for (const socket of sockets.splice(0)) socket.close()
  })

  const serve = async (address: string, port: number, reply: ((query: Buffer) => Buffer) | undefined) => {
    const socket = createSocket('udp4')
    sockets.push(socket)
    socket.on('message', (query, from) => {
      if (reply !== undefined) socket.send(reply(query), from.port, from.address)
    })
    socket.bind(port, address)
    await once(socket, 'listening')
    return { address, port: socket.address().port }
  }

  const asked = async (servers: readonly TimeServer[]) =>
    printed(
      timeSection(() => servers),
      { node: 'controller1', topology }
    )

  it('distinguishes a time, a refusal and silence, and waits for all servers at once', async () => {
    const queries: Buffer[] = []
    const right = await serve('127.0.0.1', 0, (query) => {
      queries.push(query)
      return answer(Date.now() / 1000)
    })
    const silent = await serve('127.0.0.2', 0, undefined)
    const nobody = { address: '127.0.0.3', port: right.port }
    const nowhere = { address: '255.255.255.255', port: right.port }
    const servers = [silent, right, nobody, nowhere]
    const answers = readNtpAnswers(await asked(servers), servers)
    expect(servers.map((server) => answers?.(server))).toEqual(['silent', 'answers', 'refused', 'silent'])
    expect(queries.map((query) => [query.length, query[0]])).toEqual([[48, 0x23]])
  })

  it('limits the length of the answer', async () => {
    const loud = await serve('127.0.0.1', 0, () => Buffer.alloc(9000, 1))
    expect((await asked([loud])).output.length).toBeLessThan(200)
  })
})
