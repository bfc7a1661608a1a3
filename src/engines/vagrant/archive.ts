import { createWriteStream } from 'node:fs'
import { mkdir, rename, rm } from 'node:fs/promises'
import { dirname } from 'node:path'
import { finished } from 'node:stream/promises'
import { environmentError } from '../../base/errors.ts'
import type { NodeName } from '../../base/topology.ts'
import type { SshConnections } from './ssh.ts'

/** A box from `quorate box build` has the tested file, and brings the archive to each of its machines. */
const script = `if [ -e /etc/systemd/network/05-vagrant.network ]; then echo needless; exit; fi
echo ready; exec tar --create --directory /srv/packages .`

/**
 * Copies the package archive that a machine has downloaded into a tar file on this host. Machines that are created
 * later, also for other testbeds, get the archive from that file and need no network.
 */
export const keepArchive = async (
  connections: Pick<SshConnections, 'run'>,
  node: NodeName,
  file: string
): Promise<void> => {
  const unfinished = `${file}.${process.pid}`
  const program = await connections.run(node, script)
  program.end()
  if (program.greeting === 'needless') return
  await mkdir(dirname(file), { recursive: true })
  const stream = createWriteStream(unfinished)
  stream.on('drain', program.resume)
  program.onData((from, chunk) => {
    if (from === 'stdout' && !stream.write(chunk)) program.pause()
  })
  try {
    const [exitCode] = await Promise.all([program.ended.finally(() => stream.end()), finished(stream)])
    if (exitCode !== 0) throw environmentError('engine-refused', { detail: `${node}: tar: ${exitCode}` })
    await rename(unfinished, file)
  } catch (error) {
    // The program cannot end while its output is held back.
    program.onData(() => undefined)
    program.resume()
    program.close()
    await rm(unfinished, { force: true })
    throw error
  }
}
