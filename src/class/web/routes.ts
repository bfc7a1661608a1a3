import type { IncomingMessage, ServerResponse } from 'node:http'
import { text } from 'node:stream/consumers'
import { chooseLocale } from '../../i18n/locale.ts'
import type { Locale, Messages } from '../../i18n/messages.ts'
import type { Access } from './access.ts'
import { removalCookie } from './cookie.ts'
import { sendFile } from './files.ts'
import { renderPage } from './page.ts'

export interface Asset {
  readonly type: string
  readonly content: Buffer
  readonly compressed: Buffer
  readonly tag: string
}

export interface Website {
  /** The origin has the form in which browsers write the header `Origin`. */
  readonly origin: string
  readonly access: Access
  readonly catalogues: Readonly<Record<Locale, Messages>>
  /** The key is the path of the asset. */
  readonly assets: ReadonlyMap<string, Asset>
  /** Finds the address of the client, also behind a proxy. */
  readonly findAddress: (request: IncomingMessage) => string
}

/** xterm.js writes style elements and attributes. They can load nothing, because no other source is allowed. */
const makePolicy = (origin: string): string =>
  `default-src 'none'; script-src 'self'; style-src 'self' 'unsafe-inline'; img-src data:; connect-src 'self' ${origin.replace(/^https/, 'wss')}; base-uri 'none'; form-action 'none'; frame-ancestors 'none'`

const commonHeaders = {
  'Cache-Control': 'no-store',
  'Cross-Origin-Opener-Policy': 'same-origin',
  'Cross-Origin-Resource-Policy': 'same-origin',
  'Referrer-Policy': 'same-origin',
  'X-Content-Type-Options': 'nosniff'
}

/** This limit is longer than any secret of a link. */
const maxBodyBytes = 200

export const chooseLanguage = ({ headers }: IncomingMessage): Locale =>
  chooseLocale(headers['accept-language']?.split(/[,;]/)[0] ?? 'en', {})

export const parseTarget = ({ url }: IncomingMessage): URL =>
  URL.parse(url ?? '', 'https://target.invalid') ?? new URL('https://target.invalid/unknown')

const sendAsset = (
  { type, content, compressed, tag }: Asset,
  { headers }: IncomingMessage,
  response: ServerResponse
): void => {
  const isCompressed = /\bgzip\b/.test(String(headers['accept-encoding']))
  const caching = { 'Cache-Control': 'no-cache', ETag: tag, Vary: 'Accept-Encoding' }
  if (headers['if-none-match'] === tag) return void response.writeHead(304, caching).end()
  response.writeHead(200, { ...caching, 'Content-Type': type, ...(isCompressed && { 'Content-Encoding': 'gzip' }) })
  response.end(isCompressed ? compressed : content)
}

export const answerRequest = async (
  website: Website,
  request: IncomingMessage,
  response: ServerResponse
): Promise<void> => {
  const { access, origin } = website
  const { method, headers } = request
  const { pathname, searchParams } = parseTarget(request)
  const locale = chooseLanguage(request)
  const messages = website.catalogues[locale]
  const send = (status: number, body: string, type = 'text/plain'): void =>
    void response.writeHead(status, { 'Content-Type': `${type}; charset=utf-8` }).end(body)
  const refuse = (status: number, reason: keyof Messages['web']['notices']): void =>
    send(status, messages.web.notices[reason])
  response.setHeaders(new Map(Object.entries({ ...commonHeaders, 'Content-Security-Policy': makePolicy(origin) })))

  const asset = website.assets.get(pathname)
  if (method === 'GET' && asset !== undefined) return sendAsset(asset, request, response)
  if (method === 'GET' && pathname === '/') return send(200, renderPage(messages, locale), 'text/html')
  // A browser sends no origin with a GET of its own page.
  const isOwn = headers.origin === undefined ? method === 'GET' : headers.origin === origin
  if (!isOwn || !['same-origin', 'none', undefined].includes(headers['sec-fetch-site']?.toString())) {
    return refuse(403, 'other-origin')
  }
  const route = `${method} ${pathname}`
  if (route === 'POST /login') {
    if (!(Number(headers['content-length']) <= maxBodyBytes)) return refuse(413, 'wrong-link')
    const result = await access.exchange(await text(request), website.findAddress(request))
    if (typeof result === 'string') return refuse(result === 'wrong-link' ? 401 : 429, result)
    return void response.writeHead(204, { 'Set-Cookie': result.cookie }).end()
  }
  if (route === 'DELETE /login') return void response.writeHead(204, { 'Set-Cookie': removalCookie }).end()
  const login = access.findLogin(request)
  if (route !== 'GET /login' && route !== 'GET /files') return refuse(404, 'absent')
  if (login === undefined) return refuse(401, 'no-link')
  const { name, desk, isInExam } = login
  if (route === 'GET /login')
    return send(200, JSON.stringify({ name, hasFiles: desk !== undefined && !isInExam }), 'application/json')
  const file = searchParams.get('name') ?? undefined
  if (desk === undefined || file?.includes('\0')) return refuse(404, 'absent')
  if (!access.mayOpen(login)) return refuse(429, 'too-often')
  const failure = await sendFile(desk, file, response)
  if (failure !== undefined) refuse(failure === 'absent' ? 404 : 502, failure)
}
