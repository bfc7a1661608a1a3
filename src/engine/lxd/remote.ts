// An engine on another machine: HTTPS with a certificate on both sides.

import { X509Certificate } from 'node:crypto'
import type { AgentOptions } from 'node:https'
import * as z from 'zod'

export const remoteSchema = z.object({
  /** `host:port`, with an IPv6 address in brackets. */
  address: z.string(),
  /** The only certificate that the engine may show, as PEM. */
  pinned: z.string(),
  /** Of the client, as PEM. */
  certificate: z.string(),
  key: z.string()
})
export type Remote = z.infer<typeof remoteSchema>

/** The SHA-256 digest of a certificate, as engines write it. */
export const getFingerprint = (certificate: string | Buffer): string =>
  new X509Certificate(certificate).fingerprint256.replaceAll(':', '').toLowerCase()

/** The code of the error for an engine with another certificate than the pinned one. */
export const otherCertificate = 'CERT_NOT_PINNED'

export const parseEndpoint = (address: string): { readonly host: string; readonly port: number } => {
  const at = address.lastIndexOf(':')
  return { host: address.slice(0, at).replace(/^\[|\]$/g, ''), port: Number(address.slice(at + 1)) }
}

/** Trusts the pinned certificate and no other. Its names do not count: engines put only their host name into it. */
export const getTlsOptions = ({ pinned, certificate, key }: Remote): AgentOptions => ({
  cert: certificate,
  key,
  ca: pinned,
  allowPartialTrustChain: true,
  checkServerIdentity: (_host, { raw }) =>
    getFingerprint(raw) === getFingerprint(pinned)
      ? undefined
      : Object.assign(new Error('another certificate'), { code: otherCertificate })
})
