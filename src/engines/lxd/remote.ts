// An engine on another machine is reached over HTTPS, with a certificate on both sides.

import { X509Certificate } from 'node:crypto'
import type { AgentOptions } from 'node:https'
import * as z from 'zod'

export const remoteSchema = z.object({
  /** The form is `host:port`, with an IPv6 address in brackets. */
  address: z.string(),
  /** The engine may show only this certificate, which is in PEM. */
  pinned: z.string(),
  /** The certificate and the key of the client are in PEM. */
  certificate: z.string(),
  key: z.string()
})
export type Remote = z.infer<typeof remoteSchema>

/** Returns the SHA-256 digest of a certificate, as engines write it. */
export const getFingerprint = (certificate: string | Buffer): string =>
  new X509Certificate(certificate).fingerprint256.replaceAll(':', '').toLowerCase()

/** An error has this code if the engine does not show the pinned certificate. */
export const otherCertificate = 'CERT_NOT_PINNED'

export const parseEndpoint = (address: string): { readonly host: string; readonly port: number } => {
  const at = address.lastIndexOf(':')
  return { host: address.slice(0, at).replace(/^\[|\]$/g, ''), port: Number(address.slice(at + 1)) }
}

/** Trusts only the pinned certificate. Its names do not count, because engines put only their host name into it. */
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
