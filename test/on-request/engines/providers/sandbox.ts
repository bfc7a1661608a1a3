// VirtualBox, libvirt and Vagrant of Debian unstable, in a root file system and namespaces of their own. Needs root.

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, rmSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { execa } from 'execa'
import { type RunProgram, runProgram } from '../../../../src/base/programs/run.ts'
import { rootFolder } from '../../../../src/base/root.ts'
import { readAptSettings } from '../../../../src/engines/image/mirror.ts'
import { debianCache, need, sourcesOf } from '../../../support/debian.ts'

const root = join(debianCache, 'virtualbox')

const buildRoot = async (): Promise<void> => {
  await need({ ip: 'iproute2' })
  if (existsSync(join(root, 'etc', 'vbox', 'networks.conf'))) return
  rmSync(root, { recursive: true, force: true })
  const stable = (await sourcesOf(13)).find((source) => source.endsWith(' trixie main')) ?? ''
  const unstable = stable.replace(/trixie main$/, 'sid main contrib')
  await execa('sh', [join(import.meta.dirname, 'root.sh'), root, await readAptSettings(runProgram), unstable])
}

export interface Sandbox {
  /** A folder of this machine. The programs in the sandbox see it under the same path, and also as the home of root. */
  readonly folder: string
  /** The words before a command that is to run in the sandbox. */
  readonly enter: readonly string[]
  /** Runs a shell script, which has to succeed. @returns its output */
  run(script: string): Promise<string>
  readonly runProgram: RunProgram
  /** Ends all processes of the sandbox, and removes its folder. */
  stop(): Promise<void>
}

/** @param guests the program that runs the guests of VirtualBox's machines */
export const startSandbox = async (guests: 'virtualbox' | 'qemu'): Promise<Sandbox> => {
  await buildRoot()
  // A socket of QEMU lies in this folder, and /tmp may be too small for the disks.
  const folder = mkdtempSync('/var/tmp/quorate-providers-')
  const shared = [folder, rootFolder, dirname(process.execPath)]
  const isolated = ['--pdeathsig', 'KILL', 'unshare', '--mount', '--net', '--pid', '--kill-child']
  const holder = spawn('setpriv', [...isolated, 'sh', join(import.meta.dirname, 'run.sh'), root, folder, ...shared])
  await once(holder.stdout, 'data')
  const ofHolder = `/proc/${holder.pid}/ns`
  const enter = [
    ...['nsenter', `--mount=${ofHolder}/mnt`, `--net=${ofHolder}/net`, `--pid=${ofHolder}/pid_for_children`],
    ...['chroot', root, 'env', '--ignore-environment', 'HOME=/root', 'LANG=C.UTF-8', 'DISPLAY=:9', `GUESTS=${guests}`],
    `PATH=${join(import.meta.dirname, 'bin')}:/usr/sbin:/usr/bin`
  ]
  // The front end would ask a server for updates, and would wait for a click after each message.
  const settings = `VBoxManage updatecheck modify --disable; VBoxManage setextradata global GUI/UpdateDate never
VBoxManage setextradata global GUI/SuppressMessages all; VBoxManage setproperty machinefolder ${folder}/machines`
  const run = async (script: string): Promise<string> => (await execa('env', [...enter, 'sh', '-ec', script])).stdout
  await run(settings)
  return {
    folder,
    enter,
    run,
    runProgram: (file, args, options) => runProgram('env', [...enter, file, ...args], options),
    stop: async () => {
      if (holder.kill('SIGKILL')) await once(holder, 'exit')
      rmSync(folder, { recursive: true, force: true, maxRetries: 20, retryDelay: 500 })
    }
  }
}
