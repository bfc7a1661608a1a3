// What the machines of a lab share in VirtualBox, and what Vagrant never removes: the master of their disks, and the host-only card.

import { readdir } from 'node:fs/promises'
import { homedir } from 'node:os'
import { basename, join } from 'node:path'
import type { VBoxManage } from './vboxmanage.ts'

interface Clone {
  readonly name: string
  /** The id of the machine on whose disk the disk of the clone is based. */
  readonly master: string
}

const listClones = async (manage: VBoxManage): Promise<readonly Clone[]> => {
  const disks = await manage.list('hdds')
  const users = new Map(
    disks.map((disk) => [disk.get('UUID'), /^(?<name>.*?) \(UUID: (?<id>.{36})/.exec(disk.get('In use by VMs') ?? '')])
  )
  return disks.flatMap((disk) => {
    const { name, id } = users.get(disk.get('UUID'))?.groups ?? {}
    const master = users.get(disk.get('Parent UUID'))?.groups?.['id']
    return name === undefined || master === undefined || master === id ? [] : { name, master }
  })
}

/**
 * Makes VirtualBox write the file that lists the disks of a machine: its global file, or that of the master. After it has deleted a
 * snapshot of a running machine, VirtualBox does not write this file, and its next start would look for the deleted disk.
 */
export const saveDiskList = async (manage: VBoxManage, machine: string): Promise<void> => {
  const masters = (await listClones(manage)).filter(({ name }) => name === machine).map(({ master }) => master)
  // Only a changed value makes VirtualBox write. The second call removes the value again.
  for (const owner of ['global', ...masters])
    for (const value of [['due'], []]) await manage.act('setextradata', owner, `quorate/${machine}`, ...value)
}

/** Removes the masters of Quorate's boxes that have no clones. Vagrant imports a master again when it needs one. */
export const removeUnusedMasters = async (manage: VBoxManage): Promise<void> => {
  const { environment, readText } = manage.host
  const boxes = join(environment['VAGRANT_HOME'] || join(homedir(), '.vagrant.d'), 'boxes')
  for (const path of await readdir(boxes, { recursive: true }).catch(() => [])) {
    if (!path.startsWith('quorate-VAGRANTSLASH-') || basename(path) !== 'master_id') continue
    const id = (await readText(join(boxes, path)))?.trim()
    if (id && !(await listClones(manage)).some(({ master }) => master === id))
      await manage.ask(['unregistervm', id, '--delete'])
  }
}

/**
 * The host-only networks that have the address of the lab host, with the call that removes each. Since version 7, VirtualBox
 * on macOS has networks in place of cards.
 */
export const findHostNetworks = async (
  manage: VBoxManage,
  labHost: string | undefined
): Promise<readonly { readonly name: string; readonly removal: readonly string[] }[]> => {
  const [kind, field, remove] =
    manage.host.platform === 'darwin'
      ? ['hostonlynets', 'LowerIP', ['hostonlynet', 'remove', '--name']]
      : ['hostonlyifs', 'IPAddress', ['hostonlyif', 'remove']]
  if (labHost === undefined) return []
  return (await manage.list(kind)).flatMap((network) => {
    const name = network.get('Name') ?? ''
    return network.get(field)?.startsWith(labHost.replace(/\d+$/, '')) ? { name, removal: [...remove, name] } : []
  })
}
