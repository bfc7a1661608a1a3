// This module serves the desks and the room to browsers. It does not read the register.

import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, unwatchFile, watchFile } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { createSecureContext } from 'node:tls'
import { isInDesk } from '../../base/desk.ts'
import { callError, environmentError, getMessage } from '../../base/errors.ts'
import { readShortText } from '../../base/files/read-text.ts'
import type { Job } from '../../base/job.ts'
import { rootFolder } from '../../base/root.ts'
import { writeJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import { type Certificate, ensureCertificate } from '../../testbed/host-services/servers/certificate.ts'
import { type AddressOptions, planAddress, type WebAddress } from '../web/address.ts'
import { openDesk } from '../web/desk.ts'
import { getWebFiles, readLogins, readWebSettings } from '../web/logins.ts'
import { openRoom } from '../web/room.ts'
import { startWebServer, type WebOptions } from '../web/server.ts'

export interface ServeListener {
  readonly onServing: (address: WebAddress) => void
  readonly onTerminal: WebOptions['onTerminal']
  /** If a changed file cannot be read, the server keeps its present links or certificate. */
  readonly onNotReloaded: (file: string, error: unknown) => void
}

/** @throws call error `web-certificate` */
const readCertificate = async (certificateFile: string, keyFile: string, signal: AbortSignal): Promise<Certificate> => {
  const [cert, key] = [await readShortText(certificateFile, signal), await readShortText(keyFile, signal)]
  try {
    createSecureContext({ cert, key })
    return { certificate: cert, key }
  } catch (error) {
    throw callError('web-certificate', { detail: getMessage(error) }, error)
  }
}

/** Serves until the job is aborted. `program` is the file that starts Quorate. */
export const serveClass = async (
  { home, program }: { readonly home: Home; readonly program: string },
  options: AddressOptions,
  job: Job,
  listener: ServeListener
): Promise<void> => {
  const files = getWebFiles(home)
  if (isInDesk()) throw callError('desk-option', { option: 'class' })
  if (!existsSync(join(home.folder, 'class', 'class.json'))) throw environmentError('class-absent', {})
  const address = planAddress(options)
  const { host, port, origin, tls } = address
  await mkdir(dirname(files.key), { recursive: true, mode: 0o700 })
  const load = async (): Promise<Certificate | undefined> => {
    if (typeof tls === 'object') return readCertificate(tls.certificate, tls.key, job.signal)
    return tls === 'self-signed' ? ensureCertificate(files, host) : undefined
  }
  const secret = (await readWebSettings(home))?.secret ?? randomBytes(32).toString('base64url')
  const quorate = ['env', `QUORATE_HOME=${home.folder}`, process.execPath, program]
  const certificate = await load()
  using server = await startWebServer({
    host,
    port,
    origin,
    secret,
    certificate,
    assetFolder: join(rootFolder, 'dist', 'web'),
    readLogins: () => readLogins(home),
    openTerminal: ({ desk }, wanted) => (desk === undefined ? openRoom(quorate, wanted) : openDesk(desk, wanted)),
    onTerminal: listener.onTerminal
  }).catch((error: unknown) => {
    throw environmentError('web-listen', { address: `${host}:${port}`, detail: getMessage(error) }, error)
  })
  using followed = new DisposableStack()
  const follow = (file: string, apply: () => Promise<unknown>): void => {
    watchFile(
      file,
      { interval: 500 },
      () => void apply().catch((error: unknown) => listener.onNotReloaded(file, error))
    )
    followed.defer(() => unwatchFile(file))
  }
  const renew = async (): Promise<unknown> => load().then((renewed) => renewed && server.setCertificate(renewed))
  follow(files.logins, server.reloadLogins)
  if (typeof tls === 'object') for (const file of [tls.certificate, tls.key]) follow(file, renew)
  await server.reloadLogins()
  await writeJson(files.settings, { origin, secret })
  listener.onServing(address)
  if (!job.signal.aborted) await once(job.signal, 'abort')
}
