// The web server of a class serves one page, and a WebSocket for each terminal.

import { hash } from 'node:crypto'
import { once } from 'node:events'
import { readFile } from 'node:fs/promises'
import http, { type IncomingMessage, type Server } from 'node:http'
import https from 'node:https'
import type { Socket } from 'node:net'
import { join } from 'node:path'
import type { Duplex } from 'node:stream'
import { gzipSync } from 'node:zlib'
import { WebSocketServer } from 'ws'
import { en } from '../../i18n/en/index.ts'
import { zhCN } from '../../i18n/zh-CN/index.ts'
import type { Certificate } from '../../testbed/host-services/servers/certificate.ts'
import { Access } from './access.ts'
import { limits } from './limits.ts'
import type { Login } from './logins.ts'
import { closeSocket, relayTerminal, terminalSide } from './relay.ts'
import { type Asset, answerRequest, chooseLanguage, parseTarget, type Website } from './routes.ts'
import type { RemoteTerminal, TerminalOptions } from './terminal.ts'

export interface WebOptions {
  readonly host: string
  readonly port: number
  readonly origin: string
  /** This secret signs cookies. */
  readonly secret: string
  /** Without a certificate, the server speaks plain HTTP to a proxy, and trusts the proxy's `X-Forwarded-For`. */
  readonly certificate: Certificate | undefined
  /** This folder has the built script and style of the page. */
  readonly assetFolder: string
  readonly readLogins: () => Promise<readonly Login[]>
  readonly openTerminal: (login: Login, options: TerminalOptions) => RemoteTerminal
  readonly onTerminal: (login: Login, isOpen: boolean) => void
}

export interface WebServer extends Disposable {
  readonly reloadLogins: () => Promise<void>
  readonly setCertificate: (certificate: Certificate) => void
}

const assetTypes = { '/main.js': 'text/javascript', '/main.css': 'text/css' }

const loadAssets = async (folder: string): Promise<ReadonlyMap<string, Asset>> => {
  const entries = Object.entries(assetTypes).map(async ([path, type]) => {
    const content = await readFile(join(folder, path))
    const tag = `W/"${hash('sha256', content).slice(0, 16)}"`
    return [path, { type: `${type}; charset=utf-8`, content, compressed: gzipSync(content), tag }] as const
  })
  return new Map(await Promise.all(entries))
}

/** These limits, in milliseconds, keep slow clients from holding connections. */
const timeLimits = { headersTimeout: 10_000, requestTimeout: 15_000, connectionsCheckingInterval: 5000 }

/** Closes the surplus connections of an address before the TLS handshake, which is the cost of a flood. */
const limitConnections = (server: Server): void => {
  const counts = new Map<string, number>()
  server.on('connection', (socket: Socket) => {
    const address = socket.remoteAddress ?? ''
    const count = (by: number): number => {
      const now = (counts.get(address) ?? 0) + by
      if (now === 0) counts.delete(address)
      else counts.set(address, now)
      return now
    }
    socket.on('close', () => count(-1))
    if (count(1) > limits.connectionsOfAddress) socket.destroy()
  })
}

const refuseUpgrade = (socket: Duplex, status: number, reason: string): void =>
  void socket.end(
    `HTTP/1.1 ${status} ${http.STATUS_CODES[status]}\r\nConnection: close\r\nContent-Type: text/plain; charset=utf-8\r\nContent-Length: ${Buffer.byteLength(reason)}\r\n\r\n${reason}`,
    () => socket.destroy()
  )

/** @throws the error of the system if the port cannot be used, or the key does not fit the certificate */
export const startWebServer = async (options: WebOptions): Promise<WebServer> => {
  const { certificate, origin } = options
  const access = new Access(options.secret, options.readLogins)
  const forwardedFor = ({ headers }: IncomingMessage): string | undefined =>
    certificate === undefined ? headers['x-forwarded-for']?.toString().split(',').at(-1)?.trim() : undefined
  const website: Website = {
    origin,
    access,
    // `loadMessages` is not used, because on a desk the command is `quorate`, however the instructor starts it.
    catalogues: { en, 'zh-CN': zhCN },
    assets: await loadAssets(options.assetFolder),
    findAddress: (request) => forwardedFor(request) ?? request.socket.remoteAddress ?? ''
  }
  const secure =
    certificate &&
    https.createServer({ ...timeLimits, handshakeTimeout: 10_000, cert: certificate.certificate, key: certificate.key })
  const server = secure ?? http.createServer(timeLimits)
  server.maxConnections = limits.connections
  // Behind a proxy, all connections come from one address.
  if (secure) limitConnections(server)
  server.on(
    'request',
    (request, response) => void answerRequest(website, request, response).catch(() => response.destroy())
  )

  const sockets = new WebSocketServer({ noServer: true, maxPayload: limits.messageBytes })
  server.on('upgrade', (request, stream, head) => {
    stream.on('error', () => stream.destroy())
    const locale = chooseLanguage(request)
    const { notices } = website.catalogues[locale].web
    const { pathname, searchParams } = parseTarget(request)
    const login = access.findLogin(request)
    if (pathname !== '/terminal') return refuseUpgrade(stream, 404, notices.absent)
    if (request.headers.origin !== origin) return refuseUpgrade(stream, 403, notices['other-origin'])
    if (login === undefined) return refuseUpgrade(stream, 401, notices['no-link'])
    sockets.handleUpgrade(request, stream, head, (socket) => {
      socket.on('error', () => socket.terminate())
      if (!access.mayOpen(login)) return closeSocket(socket, 'too-often')
      const readSide = (name: string, usual: number): number =>
        terminalSide.catch(usual).parse(Number(searchParams.get(name)))
      const wanted = {
        columns: readSide('columns', 80),
        rows: readSide('rows', 24),
        locale,
        isSpoken: searchParams.has('spoken')
      }
      const end = relayTerminal(socket, (onOutput) => options.openTerminal(login, { ...wanted, onOutput }))
      const forget = access.replaceTerminal(login, end)
      options.onTerminal(login, true)
      socket.on('close', () => {
        forget()
        options.onTerminal(login, false)
      })
    })
  })
  await once(server.listen(options.port, options.host), 'listening')
  return {
    reloadLogins: () => access.reload(),
    setCertificate: ({ certificate: cert, key }) => secure?.setSecureContext({ cert, key }),
    [Symbol.dispose]: () => {
      for (const socket of sockets.clients) socket.terminate()
      server.close().closeAllConnections()
    }
  }
}
