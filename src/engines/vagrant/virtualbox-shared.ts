// The machines of a testbed share the master of their disks and the host-only card. Vagrant never removes either.

import { readdir } from 'node:fs/promises'
import { basename, join } from 'node:path'
import { getBoxFolder } from './box-metadata.ts'
import type { VBoxManage } from './vboxmanage.ts'

interface Clone {
  readonly name: string
  /** The disk of the clone is based on the disk of the machine with this id. */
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
 * Makes VirtualBox write the file that lists the disks of a machine, which is its global file or the master's file.
 * VirtualBox forgets that after deleting a snapshot of a running machine, and would later look for the deleted disk.
 */
export const saveDiskList = async (manage: VBoxManage, machine: string): Promise<void> => {
  const masters = (await listClones(manage)).filter(({ name }) => name === machine).map(({ master }) => master)
  // Only a changed value makes VirtualBox write. The second call removes the value again.
  for (const owner of ['global', ...masters])
    for (const value of [['due'], []]) await manage.act('setextradata', owner, `quorate/${machine}`, ...value)
}

/** Removes the masters of Quorate's boxes that have no clones. Vagrant imports a master again when needed. */
export const removeUnusedMasters = async (manage: VBoxManage): Promise<void> => {
  const [boxes, ownBoxes] = [getBoxFolder(manage.host, ''), getBoxFolder(manage.host, 'quorate/')]
  for (const path of await readdir(boxes, { recursive: true }).catch(() => [])) {
    const file = join(boxes, path)
    if (!file.startsWith(ownBoxes) || basename(file) !== 'master_id') continue
    const id = (await manage.host.readText(file))?.trim()
    if (id && !(await listClones(manage)).some(({ master }) => master === id))
      await manage.ask(['unregistervm', id, '--delete'])
  }
}

export interface HostNetwork {
  readonly name: string
  /** This call removes the network. */
  readonly removal: readonly string[]
}

/** Finds the host-only networks of the lab host. Since version 7, VirtualBox on macOS has networks instead of cards. */
export const findHostNetworks = async (manage: VBoxManage, labHost?: string): Promise<readonly HostNetwork[]> => {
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

export const removeUnusedNetwork = async (manage: VBoxManage, { name, removal }: HostNetwork): Promise<void> => {
  if ((await manage.ask(['list', '--long', 'vms']))?.includes(`'${name}'`)) return
  // Windows removes a card only for an administrator. Other learners must still be able to destroy a testbed.
  await manage.ask(removal, /error/)
}
