// This module reads the options of `quorate class web`.

import { callError } from '../../base/errors.ts'

export interface AddressOptions {
  readonly listen?: string
  readonly url?: string
  readonly cert?: string
  readonly key?: string
  readonly behindProxy?: boolean
}

export interface WebAddress {
  readonly host: string
  readonly port: number
  readonly origin: string
  /** TLS uses the instructor's files or a self-signed certificate for a trial, or is left to a proxy. */
  readonly tls: { readonly certificate: string; readonly key: string } | 'self-signed' | 'proxy'
}

/** @throws call errors `web-listen-form`, `web-url` and `web-needs-…` */
export const planAddress = ({ listen = '8440', url, cert, key, behindProxy = false }: AddressOptions): WebAddress => {
  const [, written = '127.0.0.1', digits] = /^(?:([\w.-]+|\[[\da-f:]+\]):)?(\d{1,5})$/i.exec(listen) ?? []
  const port = Number(digits)
  if (!(port >= 1 && port <= 65_535)) throw callError('web-listen-form', { listen: listen.slice(0, 100) })
  const host = written === 'localhost' ? '127.0.0.1' : written.replace(/^\[|\]$/g, '')
  const isLoopback = /^127\.[\d.]+$|^::1$/.test(host)
  if ((cert === undefined) !== (key === undefined)) throw callError('web-needs-key', {})
  if (!isLoopback && cert === undefined && !behindProxy) throw callError('web-needs-certificate', {})
  if (url === undefined && (!isLoopback || behindProxy)) throw callError('web-needs-url', {})
  const parsed = URL.parse(url ?? `https://${host.includes(':') ? written : host}:${port}`)
  if (parsed?.protocol !== 'https:' || parsed.href !== `${parsed.origin}/`)
    throw callError('web-url', { url: url?.slice(0, 100) ?? '' })
  const tls =
    cert !== undefined && key !== undefined ? { certificate: cert, key } : behindProxy ? 'proxy' : 'self-signed'
  return { host, port, origin: parsed.origin, tls }
}
