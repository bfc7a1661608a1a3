// Labs whose machines run the guest of `guest.s`, on each provider for which Quorate has its own calls.

import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { execa } from 'execa'
import type { RunProgram } from '../../../../src/base/programs/run.ts'
import type { NodeName } from '../../../../src/base/topology.ts'
import { createHost } from '../../../../src/engines/host.ts'
import { boxFolder } from '../../../../src/engines/vagrant/box.ts'
import type { Hypervisor } from '../../../../src/engines/vagrant/hypervisor.ts'
import { openLibvirt } from '../../../../src/engines/vagrant/libvirt.ts'
import { getMachinePrefix } from '../../../../src/engines/vagrant/vagrantfile.ts'
import { openVirtualBox } from '../../../../src/engines/vagrant/virtualbox.ts'
import { identity } from '../../../engines/vagrant/identity.ts'
import { need } from '../../../support/debian.ts'
import { type Sandbox, startSandbox } from './sandbox.ts'

export const tinyNodes = ['controller1', 'controller2'] as const satisfies readonly NodeName[]

export const machineName = (node: NodeName): string => `${getMachinePrefix(identity)}${node}`

export interface TinyLab {
  readonly sandbox: Sandbox
  connect(runProgram?: RunProgram): Hypervisor
  /** Ends the provider's service. The service reads its files again when it starts. */
  restartService(): Promise<void>
  /** The bytes on the disk that belong to one machine. */
  measure(node: NodeName): Promise<number>
  /** The bytes that a machine may take beside the memory in its snapshots. */
  readonly spareBytes: number
}

const startWithGuest = async (): Promise<Sandbox> => {
  await need({ as: 'binutils' })
  const sandbox = await startSandbox('virtualbox')
  const inFolder = execa({ cwd: sandbox.folder })
  await inFolder`as --32 -o guest.o ${join(import.meta.dirname, 'guest.s')}`
  await inFolder`ld -m elf_i386 -Ttext 0x7c00 -e 0x7c00 --oformat binary -o guest guest.o`
  await inFolder`truncate --size 16M guest`
  return sandbox
}

const measurePath = async (path: string): Promise<number> =>
  Number.parseInt((await execa`du --summarize --block-size=1 ${path}`).stdout, 10)

const endService = (name: string): string =>
  `for pid in $(pgrep -x ${name}); do kill $pid; while kill -0 $pid; do sleep 0.1; done; done`

/**
 * Makes linked clones of a master, as Vagrant does.
 * @param box VirtualBox lists the disks of our box in its global file, and those of an exported box in the file of the master
 */
export const startVirtualBox = async (box: 'own' | 'exported'): Promise<TinyLab> => {
  const sandbox = await startWithGuest()
  const { folder, run } = sandbox
  copyFileSync(join(boxFolder, 'box.ovf'), join(folder, 'box.ovf'))
  await run(`cd; qemu-img convert -O vmdk -o subformat=streamOptimized guest box.vmdk
    VBoxManage import box.ovf --vsys 0 --vmname master --memory 32
    VBoxManage storagectl master --name SATA --portcount 1
    VBoxManage modifyvm master --firmware-boot-menu disabled`)
  if (box === 'exported')
    await run(
      'cd; VBoxManage export master -o other.ovf; VBoxManage unregistervm master --delete; VBoxManage import other.ovf'
    )
  await run('VBoxManage snapshot master take base')
  for (const node of tinyNodes)
    await run(`VBoxManage clonevm master --snapshot base --options link --register --name ${machineName(node)}`)
  const connect = (runProgram = sandbox.runProgram): Hypervisor =>
    openVirtualBox(identity, { ...createHost(runProgram), environment: { VAGRANT_HOME: folder } }, folder)
  return {
    sandbox,
    connect,
    restartService: async () => {
      // The service stays as long as a machine runs.
      for (const node of tinyNodes) await connect().powerOff(node)
      await run(endService('VBoxSVC'))
    },
    measure: (node) => measurePath(join(folder, 'machines', machineName(node), 'Snapshots')),
    spareBytes: 2 * 1024 ** 2
  }
}

export const startLibvirt = async (): Promise<TinyLab> => {
  const sandbox = await startWithGuest()
  const { folder, run } = sandbox
  const startService = 'libvirtd --daemon >/dev/null 2>&1; virsh version'
  const settings = `user="root" group="root" cgroup_controllers=[] namespaces=[] security_driver="none" stdio_handler="file"`
  await run(`printf '%s\\n' ${settings.replaceAll('"', '\\"')} >/etc/libvirt/qemu.conf; ${startService}`)
  for (const node of tinyNodes) {
    const disk = `<source file="${folder}/${node}"/><driver type="qcow2" cache="unsafe"/><target dev="hda"/>`
    const domain = `<domain type="qemu"><name>${machineName(node)}</name><memory unit="MiB">32</memory>
      <os><type arch="x86_64">hvm</type></os><devices><disk type="file">${disk}</disk></devices></domain>`
    await run(`cd; qemu-img create -f qcow2 -F raw -b ${folder}/guest ${node}; echo '${domain}' >xml; virsh define xml`)
  }
  return {
    sandbox,
    connect: (runProgram = sandbox.runProgram) => openLibvirt(identity, runProgram, 'qemu:///system'),
    restartService: async () => void (await run(`${endService('libvirtd')}; ${startService}`)),
    measure: (node) => measurePath(join(folder, node)),
    // The disk keeps the memory that was restored last, until the next snapshot replaces that memory.
    spareBytes: 12 * 1024 ** 2
  }
}
