import { createHash, timingSafeEqual } from 'node:crypto'
import type { IncomingMessage, ServerResponse } from 'node:http'
import { createServer } from 'node:https'
import type { Certificate } from './certificate.ts'
import { clientLimits, readBody, serveHttp } from './http.ts'
import type { Power } from './power.ts'
import { answerRedfish, makeRedfishError, type RedfishResponse } from './redfish.ts'
import type { Listener } from './service.ts'

export interface Bmc {
  readonly certificate: Certificate
  readonly user: string
  readonly password: string
  readonly power: Power
  /** Returns the name of the controller that has an address, or else the address. */
  readonly nameOf: (address: string) => string
  /** Lists the controllers whose BMC has no power. Requests about these controllers get no answer. */
  readonly dead?: () => Promise<readonly string[]>
  /** This callback is called for each request without valid credentials. */
  readonly onUnauthorised: (by: string) => void
}

/** The body of a reset has only thirty bytes. */
const maxBodyBytes = 16 * 1024

const digest = (text: string): Buffer => createHash('sha256').update(text).digest()

/** The returned function checks credentials in a time that does not reveal how much of them is right. */
export const createAuthoriser = (user: string, password: string): ((header: string | undefined) => boolean) => {
  const wanted = digest(`${user}:${password}`)
  return (header) => {
    const encoded = /^basic +(?<credentials>[A-Za-z0-9+/=]+) *$/i.exec(header ?? '')?.groups?.['credentials'] ?? ''
    return timingSafeEqual(wanted, digest(Buffer.from(encoded, 'base64').toString('utf8')))
  }
}

const send = (response: ServerResponse, { status, headers = {}, body }: RedfishResponse): void => {
  const text = body === undefined ? '' : JSON.stringify(body)
  response.writeHead(status, {
    'OData-Version': '4.0',
    'Cache-Control': 'no-cache',
    ...(body === undefined ? {} : { 'Content-Type': 'application/json' }),
    ...(status === 204 ? {} : { 'Content-Length': String(Buffer.byteLength(text)) }),
    ...headers
  })
  response.end(text)
}

/** Serves Redfish over TLS. @throws the system's error if the port cannot be bound */
export const listenForRedfish = async (bmc: Bmc, address: string, port: number): Promise<Listener> => {
  const isAuthorised = createAuthoriser(bmc.user, bmc.password)

  const answer = async (request: IncomingMessage): Promise<RedfishResponse> => {
    const by = bmc.nameOf(request.socket.remoteAddress ?? '')
    const body = await readBody(request, maxBodyBytes)
    if (body === undefined) return { ...makeRedfishError('PayloadTooLarge'), headers: { Connection: 'close' } }
    const known = isAuthorised(request.headers.authorization)
    const { method = '', url = '' } = request
    const response = await answerRedfish({ method, url, body, isAuthorised: known, by }, bmc.power)
    if (response.status === 401) bmc.onUnauthorised(by)
    return response
  }

  const server = createServer({
    key: bmc.certificate.key,
    cert: bmc.certificate.certificate,
    minVersion: 'TLSv1.2',
    handshakeTimeout: clientLimits.headersTimeout,
    ...clientLimits
  })
  return serveHttp(server, address, port, async (request, response) => {
    const dead = (await bmc.dead?.()) ?? []
    if (request.url?.split(/[/?]/).some((part) => dead.includes(part))) response.destroy()
    else send(response, await answer(request))
  })
}
