import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { existsSync, unwatchFile, watchFile } from 'node:fs'
import { mkdir } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { createSecureContext } from 'node:tls'
import { isInDesk } from '../../../base/desk.ts'
import { callError, environmentError, getMessage } from '../../../base/errors.ts'
import { readShortText } from '../../../base/files/read-text.ts'
import { rootFolder } from '../../../base/root.ts'
import { stripControl } from '../../../base/text/control.ts'
import { type AddressOptions, planAddress } from '../../../class/web/address.ts'
import { openDesk } from '../../../class/web/desk.ts'
import { getWebFiles, readLogins, readWebSettings } from '../../../class/web/logins.ts'
import { openRoom } from '../../../class/web/room.ts'
import { startWebServer } from '../../../class/web/server.ts'
import { writeJson } from '../../../progress/store/files.ts'
import { type Certificate, ensureCertificate } from '../../../testbed/host-services/servers/certificate.ts'
import type { CommandHandler } from '../../context.ts'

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

/** Runs `quorate class web`, which serves the desks and the room to browsers. It does not read the register. */
export const run: CommandHandler<[AddressOptions]> = async (context, options) => {
  const { home, job } = context
  const texts = context.messages.web
  const files = getWebFiles(home)
  if (isInDesk()) throw callError('desk-option', { option: 'class' })
  if (!existsSync(join(home.folder, 'class', 'class.json'))) throw environmentError('class-absent', {})
  const { host, port, origin, tls } = planAddress(options)
  await mkdir(dirname(files.key), { recursive: true, mode: 0o700 })
  const load = async (): Promise<Certificate | undefined> => {
    if (typeof tls === 'object') return readCertificate(tls.certificate, tls.key, job.signal)
    return tls === 'self-signed' ? ensureCertificate(files, host) : undefined
  }
  const secret = (await readWebSettings(home))?.secret ?? randomBytes(32).toString('base64url')
  const quorate = ['env', `QUORATE_HOME=${home.folder}`, process.execPath, context.lab.program]
  const time = new Intl.DateTimeFormat(context.locale, { timeStyle: 'medium' })
  const certificate = await load()
  const server = await startWebServer({
    host,
    port,
    origin,
    secret,
    certificate,
    assetFolder: join(rootFolder, 'dist', 'web'),
    readLogins: () => readLogins(home),
    openTerminal: ({ desk }, wanted) => (desk === undefined ? openRoom(quorate, wanted) : openDesk(desk, wanted)),
    onTerminal: ({ name, desk }, isOpen) =>
      context.remark(
        `${time.format()}  ${desk ? stripControl(name) : texts.room}: ${isOpen ? texts.opened : texts.closed}`
      )
  }).catch((error: unknown) => {
    throw environmentError('web-listen', { address: `${host}:${port}`, detail: getMessage(error) }, error)
  })
  /** If a changed file cannot be read, the server keeps its present links or certificate. */
  const follow = (file: string, apply: () => Promise<unknown>): string => {
    watchFile(
      file,
      { interval: 500 },
      () => void apply().catch((error: unknown) => context.remark(texts.notReloaded(file, getMessage(error))))
    )
    return file
  }
  const renew = async (): Promise<unknown> => load().then((renewed) => renewed && server.setCertificate(renewed))
  const followed = [
    follow(files.logins, server.reloadLogins),
    ...(typeof tls === 'object' ? [tls.certificate, tls.key] : []).map((file) => follow(file, renew))
  ]
  try {
    await server.reloadLogins()
    await writeJson(files.settings, { origin, secret })
    if (context.json) context.printJson({ url: origin })
    else context.print(texts.serving(origin))
    if (tls === 'self-signed') context.remark(texts.selfSigned)
    if (!job.signal.aborted) await once(job.signal, 'abort')
    return 0
  } finally {
    for (const file of followed) unwatchFile(file)
    server.close()
  }
}
