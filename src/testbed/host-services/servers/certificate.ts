import { createPrivateKey, X509Certificate } from 'node:crypto'
import { readFile } from 'node:fs/promises'
import writeFileAtomic from 'write-file-atomic'
import { writePrivateFile } from '../../../base/files/private-file.ts'

/** The TLS key and certificate of the virtual BMC are in PEM. */
export interface Certificate {
  readonly key: string
  readonly certificate: string
}

/** The certificate is never renewed, so it has to be valid for longer than any testbed exists. */
const years = 10

/** Creates a key and a self-signed certificate for an address. */
export const makeCertificate = async (address: string, role: 'server' | 'client' = 'server'): Promise<Certificate> => {
  const { default: selfsigned } = await import('selfsigned')
  const today = new Date()
  // The clock of a controller may be slow.
  const notBeforeDate = new Date(today.getTime() - 24 * 3600_000)
  const notAfterDate = new Date(today)
  notAfterDate.setFullYear(today.getFullYear() + years)
  const made = await selfsigned.generate([{ name: 'commonName', value: address }], {
    keyType: 'ec',
    curve: 'P-256',
    algorithm: 'sha256',
    notBeforeDate,
    notAfterDate,
    extensions: [
      { name: 'basicConstraints', cA: false, critical: true },
      { name: 'keyUsage', digitalSignature: true, critical: true },
      { name: 'extKeyUsage', serverAuth: role === 'server', clientAuth: role === 'client' },
      { name: 'subjectAltName', altNames: [{ type: 7, ip: address }] }
    ]
  })
  return { key: made.private, certificate: made.cert }
}

export interface CertificatePaths {
  readonly key: string
  readonly certificate: string
}

const readPair = async ({ key, certificate }: CertificatePaths): Promise<Certificate | undefined> => {
  try {
    const [keyText, certificateText] = await Promise.all([readFile(key, 'utf8'), readFile(certificate, 'utf8')])
    return { key: keyText, certificate: certificateText }
  } catch {
    return undefined
  }
}

const isFor = (address: string, { key, certificate }: Certificate): boolean => {
  try {
    const parsed = new X509Certificate(certificate)
    return parsed.checkIP(address) !== undefined && parsed.checkPrivateKey(createPrivateKey(key))
  } catch {
    return false
  }
}

/** Reads the certificate, which controllers may trust already. If this address has none, a new one is stored. */
export const ensureCertificate = async (paths: CertificatePaths, address: string): Promise<Certificate> => {
  const kept = await readPair(paths)
  if (kept !== undefined && isFor(address, kept)) return kept
  const made = await makeCertificate(address)
  await writePrivateFile(paths.key, made.key)
  await writeFileAtomic(paths.certificate, made.certificate, { mode: 0o644 })
  return made
}
