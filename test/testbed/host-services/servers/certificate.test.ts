import { X509Certificate } from 'node:crypto'
import { mkdtemp, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it } from 'vitest'
import { type CertificatePaths, ensureCertificate } from '../../../../src/testbed/host-services/servers/certificate.ts'

const address = '10.80.0.1'

let folder: string
let paths: CertificatePaths
beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'quorate-certificate-'))
  paths = { key: join(folder, 'key.pem'), certificate: join(folder, 'certificate.pem') }
})
afterEach(() => rm(folder, { recursive: true }))

describe('the certificate of a lab', () => {
  it("is valid for the lab host's address and for years, and only the user can read its key", async () => {
    const { certificate } = await ensureCertificate(paths, address)
    const parsed = new X509Certificate(certificate)
    expect(parsed.checkIP(address)).toBe(address)
    expect(parsed.checkIP('10.81.0.1')).toBeUndefined()
    expect(Date.parse(parsed.validFrom)).toBeLessThan(Date.now() - 3600_000)
    expect(Date.parse(parsed.validTo)).toBeGreaterThan(Date.now() + 5 * 365 * 24 * 3600_000)
    expect((await stat(paths.key)).mode & 0o777).toBe(0o600)
  })

  it('stays the same, so that controllers can trust it', async () => {
    const first = await ensureCertificate(paths, address)
    expect(await ensureCertificate(paths, address)).toEqual(first)
  })

  it('is created again if it has another address, is damaged, or lacks its key', async () => {
    const seen = new Set([(await ensureCertificate(paths, '10.81.0.1')).certificate])
    const renewed = async (): Promise<void> => {
      const { certificate } = await ensureCertificate(paths, address)
      expect(new X509Certificate(certificate).checkIP(address)).toBe(address)
      expect(seen.has(certificate)).toBe(false)
      seen.add(certificate)
    }
    await renewed()
    await writeFile(paths.certificate, 'garbage')
    await renewed()
    await rm(paths.key)
    await renewed()
    await writeFile(paths.key, (await ensureCertificate({ ...paths, key: join(folder, 'other') }, address)).key)
    seen.add((await ensureCertificate(paths, address)).certificate)
  })
})
