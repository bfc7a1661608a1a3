import { lookup } from 'node:dns/promises'
import { createWriteStream } from 'node:fs'
import { mkdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { finished } from 'node:stream/promises'
import { hideLogins, readGuestProxy } from '../../base/downloads.ts'
import { environmentError, Interrupted } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { codeNames } from '../../base/release.ts'
import { rootFolder } from '../../base/root.ts'
import { stripControl } from '../../base/text/control.ts'
import type { NodeName } from '../../base/topology.ts'
import type { Controllers } from '../engine.ts'
import { createMirror } from '../image/sources.ts'
import type { PackageOrder } from './fetch.ts'

const scriptFile = join(rootFolder, 'src/engines/packages/fetch-on-controller.sh')

/** Builds the lines of a `hosts` file for URLs. Behind a proxy, this computer may not know the mirror's address. */
const hostsOf = async (urls: readonly string[]): Promise<string> => {
  const names = new Set(urls.flatMap((url) => URL.parse(url)?.hostname || []))
  const lines = await Promise.all(
    [...names].map((name) =>
      lookup(name, { family: 4 }).then(
        ({ address }) => `${address} ${name}\n`,
        () => ''
      )
    )
  )
  return lines.join('')
}

/**
 * Replaces `fetchPackages` on a lab host without apt. A virtual machine fetches the packages over Vagrant's own NIC.
 * @throws environment errors `lab-packages-need-mirror` and `lab-packages-not-fetched`
 */
export const fetchOnController = async (
  controllers: Controllers,
  node: NodeName,
  { target, packages, folder, mirror }: PackageOrder,
  { report, signal }: Job
): Promise<string> => {
  if (mirror === undefined) throw environmentError('lab-packages-need-mirror', undefined)
  report({ step: 'fetch-packages' })
  const proxy = readGuestProxy(process.env)
  const hosts = await hostsOf([mirror, ...Object.values(proxy)])
  const { sources } = createMirror(mirror, codeNames[target.release])
  await mkdir(folder, { recursive: true })
  const file = join(folder, 'archive.tar')
  const archive = createWriteStream(file)
  const written = finished(archive)
  let complaint = ''
  const command = ['sh', '-c', await readFile(scriptFile, 'utf8'), 'sh', hosts, sources.join('\n')]
  const running = controllers.exec(node, [...command, ...packages], {
    signal,
    stdin: Object.entries(proxy)
      .map(([name, value]) => `${name}=${value}\n`)
      .join(''),
    onOutput: (stream, chunk) => {
      if (stream === 'stdout') archive.write(chunk)
      else complaint = `${complaint}${chunk}`.slice(0, 4000)
    }
  })
  const [{ exitCode }] = await Promise.all([running.finally(() => archive.end()), written])
  if (signal.aborted) throw new Interrupted()
  if (exitCode !== 0)
    throw environmentError('lab-packages-not-fetched', {
      detail: hideLogins(stripControl(complaint)).trim().slice(0, 400)
    })
  return file
}
