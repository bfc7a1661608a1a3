import { once } from 'node:events'
import type { IncomingMessage, Server, ServerResponse } from 'node:http'
import type { Listener } from './service.ts'

/** The time limits for clients are in milliseconds. */
export const clientLimits = {
  headersTimeout: 5000,
  requestTimeout: 10_000,
  keepAliveTimeout: 60_000,
  connectionsCheckingInterval: 1000
} as const

/** Three controllers need only a few connections. */
const maxConnections = 64

/** Reads the body of a request. @returns undefined if the body has more bytes than `longest` */
export const readBody = async (request: IncomingMessage, longest: number): Promise<string | undefined> => {
  const chunks: Buffer[] = []
  let length = 0
  for await (const chunk of request) {
    const bytes = Buffer.from(chunk)
    length += bytes.length
    if (length > longest) return undefined
    chunks.push(bytes)
  }
  return Buffer.concat(chunks).toString('utf8')
}

type Respond = (request: IncomingMessage, response: ServerResponse) => Promise<void>

/** Such a service has no password, and tells its testbed from other testbeds by the sender's address. */
export interface TestbedService {
  readonly accepts: (address: string) => boolean
}

/** Refuses each request of a sender that the service does not accept. */
export const restrictToTestbed =
  ({ accepts }: TestbedService, answer: Respond): Respond =>
  async (request, response) => {
    if (accepts(request.socket.remoteAddress ?? '')) return answer(request, response)
    response.writeHead(403, { 'Content-Type': 'text/plain', Connection: 'close' })
    response.end('This service answers only the controllers of its own lab. Run the command on a controller.\n')
  }

/** Lets a server answer requests. @throws the system's error if the port cannot be bound */
export const serveHttp = async (server: Server, address: string, port: number, answer: Respond): Promise<Listener> => {
  server.maxConnections = maxConnections
  server.on('request', (request, response) => {
    // A client may disconnect at any time.
    request.on('error', () => undefined)
    response.on('error', () => undefined)
    answer(request, response).catch(() => response.destroy())
  })
  server.on('clientError', (_error, socket) => socket.destroy())
  const ended = new Promise<void>((resolve) => server.once('close', () => resolve()))
  server.listen({ host: address, port })
  await once(server, 'listening')
  server.on('error', () => server.close())
  return {
    ended,
    close: async () => {
      server.close()
      server.closeAllConnections()
      await ended
    }
  }
}
