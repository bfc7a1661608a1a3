import { lookup } from 'node:dns/promises'
import { createWriteStream } from 'node:fs'
import { mkdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import { finished } from 'node:stream/promises'
import { environmentError, Interrupted, messageOf } from '../../errors.ts'
import type { Job } from '../../job.ts'
import { codeNames } from '../../release.ts'
import { rootFolder } from '../../root.ts'
import { stripControl } from '../../text/control.ts'
import type { NodeName } from '../../topology.ts'
import type { Controllers } from '../engine.ts'
import { publicHost } from '../image/sources.ts'
import type { PackageOrder } from './fetch.ts'

const scriptFile = join(rootFolder, 'src', 'engine', 'packages', 'fetch-on-controller.sh')

/**
 * As `fetchPackages`, for a lab host without apt: a virtual machine fetches them over Vagrant's own NIC.
 * @throws environment error `lab-packages-not-fetched`
 */
export const fetchOnController = async (
  controllers: Controllers,
  node: NodeName,
  { target, packages, folder }: PackageOrder,
  { report, signal }: Job
): Promise<string> => {
  report({ step: 'fetch-packages' })
  const { address } = await lookup(publicHost, { family: 4 }).catch((error: unknown) => {
    throw environmentError('lab-packages-not-fetched', { detail: messageOf(error) }, error)
  })
  await mkdir(folder, { recursive: true })
  const file = join(folder, 'archive.tar')
  const archive = createWriteStream(file)
  const written = finished(archive)
  let complaint = ''
  const command = ['sh', '-c', await readFile(scriptFile, 'utf8'), 'sh', publicHost, address, codeNames[target.release]]
  const running = controllers.exec(node, [...command, ...packages], {
    signal,
    onOutput: (stream, chunk) => {
      if (stream === 'stdout') archive.write(chunk)
      else complaint = `${complaint}${chunk}`.slice(0, 400)
    }
  })
  const [{ exitCode }] = await Promise.all([running.finally(() => archive.end()), written])
  if (signal.aborted) throw new Interrupted()
  if (exitCode !== 0) throw environmentError('lab-packages-not-fetched', { detail: stripControl(complaint).trim() })
  return file
}
