import { once } from 'node:events'
import { request } from 'node:https'
import { createConnection } from 'node:net'
import { text } from 'node:stream/consumers'
import { connect } from 'node:tls'
import * as fc from 'fast-check'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { createAuthoriser, listenForRedfish } from '../../../../src/testbed/host-services/servers/bmc-server.ts'
import { type Certificate, makeCertificate } from '../../../../src/testbed/host-services/servers/certificate.ts'
import { createPower } from '../../../../src/testbed/host-services/servers/power.ts'
import type { Listener } from '../../../../src/testbed/host-services/servers/service.ts'
import { Switches } from './switches.ts'

/** A loopback address for this run: others may run these tests at the same time. */
const address = `127.${1 + (process.pid % 250)}.8.1`
const port = 18_443
const system = '/redfish/v1/Systems/controller2'

const switches = new Switches()
const strangers: string[] = []
let dead: readonly string[] = []
let certificate: Certificate
let server: Listener
beforeAll(async () => {
  certificate = await makeCertificate(address)
  server = await listenForRedfish(
    {
      certificate,
      user: 'admin',
      password: 'pass:word',
      power: createPower(switches),
      nameOf: (from) => `<${from}>`,
      dead: async () => dead,
      onUnauthorised: (by) => strangers.push(by)
    },
    address,
    port
  )
})
afterAll(() => server.close())

interface Answer {
  readonly status: number | undefined
  readonly headers: Readonly<Record<string, unknown>>
  readonly body: string
}

/** A client that trusts the certificate, as a controller does that was given it. */
const ask = async (
  method: string,
  path: string,
  options: { readonly credentials?: string; readonly body?: string } = {}
): Promise<Answer> => {
  const sent = request({
    host: address,
    port,
    method,
    path,
    ca: certificate.certificate,
    agent: false,
    ...(options.credentials === undefined ? {} : { auth: options.credentials })
  })
  sent.end(options.body)
  const [response] = await once(sent, 'response')
  return { status: response.statusCode, headers: response.headers, body: await text(response) }
}

const known = { credentials: 'admin:pass:word' }

describe('the virtual BMC', () => {
  it('has a valid certificate and accepts the password', async () => {
    const answer = await ask('GET', system, known)
    expect(answer).toMatchObject({
      status: 200,
      headers: { 'content-type': 'application/json', 'odata-version': '4.0' }
    })
    expect(JSON.parse(answer.body)).toMatchObject({ PowerState: 'On' })
  })

  it('gives no answer about a controller whose BMC has no power, and answers about the others', async () => {
    dead = ['controller2']
    await expect(ask('GET', system, known)).rejects.toThrow('socket hang up')
    expect(await ask('GET', '/redfish/v1/Systems/controller1', known)).toMatchObject({ status: 200 })
    dead = []
  })

  it('records the client of a reset', async () => {
    expect(
      await ask('POST', `${system}/Actions/ComputerSystem.Reset`, { ...known, body: '{"ResetType":"PowerCycle"}' })
    ).toMatchObject({
      status: 204,
      body: ''
    })
    expect(switches.noted.at(-1)).toMatchObject({ by: expect.stringMatching(/^<127\./), outcome: 'done' })
  })

  it.each(['', 'admin', 'admin:', 'admin:pass', 'admin:pass:word ', 'Admin:pass:word', 'x:pass:word'])(
    'does not know «%s»',
    async (credentials) => {
      strangers.length = 0
      const answer = await ask('GET', system, { credentials })
      expect(answer.status).toBe(401)
      expect(JSON.parse(answer.body)).toHaveProperty('error')
      expect(strangers).toHaveLength(1)
    }
  )

  it('limits the length of a body', async () => {
    const answer = await ask('POST', `${system}/Actions/ComputerSystem.Reset`, { ...known, body: 'x'.repeat(20_000) })
    expect(answer.status).toBe(413)
    expect(JSON.parse(answer.body)).toHaveProperty('error')
  })

  it('sends no body in response to HEAD', async () => {
    expect(await ask('HEAD', system, known)).toMatchObject({ status: 200, body: '' })
  })

  it('survives any bytes, with and without TLS, and clients that disconnect', async () => {
    const bytes = fc.oneof(
      fc.uint8Array({ maxLength: 300 }).map((array) => Buffer.from(array)),
      fc.string().map((line) => Buffer.from(`GET ${line} HTTP/1.1\r\nHost: x\r\n\r\n`)),
      fc
        .constantFrom('POST / HTTP/1.1\r\nContent-Length: 99\r\n\r\nx', 'CONNECT a:1 HTTP/1.1\r\n\r\n', '\r\n\r\n')
        .map((line) => Buffer.from(line))
    )
    await fc.assert(
      fc.property(bytes, fc.boolean(), async (data, inTls) => {
        const socket = inTls
          ? connect({ host: address, port, rejectUnauthorized: false })
          : createConnection({ host: address, port })
        socket.on('error', () => undefined)
        socket.resume()
        await once(socket, inTls ? 'secureConnect' : 'connect')
        const gone = once(socket, 'close')
        socket.write(data, () => socket.destroy())
        await gone
      }),
      { numRuns: 40 }
    )
    expect((await ask('GET', system, known)).status).toBe(200)
  })
})

describe('the comparison of credentials', () => {
  it('accepts only the right ones, in the format of RFC 7617', async () => {
    const isAuthorised = createAuthoriser('admin', 'secret')
    const header = (given: string): string => `Basic ${Buffer.from(given).toString('base64')}`
    expect(isAuthorised(header('admin:secret'))).toBe(true)
    expect(isAuthorised(header('admin:secret').replace('Basic', 'bASIC'))).toBe(true)
    await fc.assert(
      fc.property(fc.oneof(fc.string(), fc.string().map(header)), (given) => {
        expect(isAuthorised(given)).toBe(false)
      })
    )
    expect(isAuthorised(undefined)).toBe(false)
    expect(isAuthorised('Bearer admin:secret')).toBe(false)
  })
})
