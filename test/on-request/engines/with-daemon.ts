// Runs a command with one of Debian's daemons in place of this machine's engine. Needs root.
//
//   node test/on-request/engines/with-daemon.ts incus-6 npm test -- --project smoke

import { writeFileSync } from 'node:fs'
import { delimiter, dirname, join } from 'node:path'
import { execa } from 'execa'
import { daemonPackages, startDaemon } from './daemon.ts'

const [id, program, ...args] = process.argv.slice(2)
const wanted = daemonPackages.find((candidate) => candidate.id === id)
if (wanted === undefined || program === undefined)
  throw new Error(`Usage: with-daemon.ts ${daemonPackages.map((known) => known.id).join('|')} COMMAND...`)

const daemon = await startDaemon(wanted, 'shared')
process.stdout.write(`${wanted.id} is version ${daemon.version}\n`)
const stateFolder = dirname(daemon.socketPath)

// The tests of classes call the daemon's own client, which needs the libraries of its release.
const client = wanted.kind === 'lxd' ? 'lxc' : 'incus'
const mounts = `mount --bind ${stateFolder} ${daemon.root}/var/lib/${wanted.kind}; mount --rbind /dev ${daemon.root}/dev`
const call = `exec env -u INCUS_SOCKET -u LXD_SOCKET chroot ${daemon.root} ${client} "$@"`
const wrapper = `#!/bin/sh\nexec unshare --mount sh -ec '${mounts}; ${call}' sh "$@"\n`
writeFileSync(join(stateFolder, client), wrapper, { mode: 0o755 })

const noSocket = join(stateFolder, 'absent.socket')
const env = {
  LXD_SOCKET: wanted.kind === 'lxd' ? daemon.socketPath : noSocket,
  INCUS_SOCKET: wanted.kind === 'incus' ? daemon.socketPath : noSocket,
  PATH: `${stateFolder}${delimiter}${process.env['PATH']}`
}
const { exitCode = 1 } = await execa(program, args, { env, stdio: 'inherit', reject: false })
await daemon.stop()
process.exitCode = exitCode
