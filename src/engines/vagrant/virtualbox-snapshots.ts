// The snapshots of a machine in VirtualBox form a tree. Each snapshot keeps the memory in a file of its own.

import { truncate } from 'node:fs/promises'
import { dirname, resolve } from 'node:path'
import type { VBoxManage } from './vboxmanage.ts'
import { saveDiskList } from './virtualbox-shared.ts'

/** A snapshot that waits for its deletion has this prefix. No key has a dot. */
const deletedPrefix = 'deleted.'

/** VirtualBox cannot delete a snapshot that has several children, or one child and the present state. */
const isFork =
  /cannot be deleted, because it (?:has \d+ child snapshots|is the current snapshot and has)|has more than one child/

/** Lists the names of all snapshots, each before its children. */
const listNames = async (manage: VBoxManage, machine: string): Promise<readonly string[]> =>
  [...((await manage.describe(machine)) ?? [])].flatMap(([field, name]) =>
    field.startsWith('SnapshotName') ? name : []
  )

export const listKeys = async (manage: VBoxManage, machine: string): Promise<readonly string[]> =>
  (await listNames(manage, machine)).filter((name) => /^[a-z0-9-]+$/.test(name))

/** Empties the memory file of a snapshot. VirtualBox has no call for that, and names the file only in its settings. */
export const dropMemory = async (manage: VBoxManage, machine: string, name: string): Promise<void> => {
  const settingsFile = (await manage.describe(machine))?.get('CfgFile') ?? ''
  const settings = (await manage.host.readText(settingsFile)) ?? ''
  const file = new RegExp(`<Snapshot [^>]*name="${name}"[^>]* stateFile="([^"]+)"`).exec(settings)?.[1]
  // A snapshot of a suspended machine shares its file with that machine.
  if (file !== undefined && settings.split(file).length === 2) await truncate(resolve(dirname(settingsFile), file))
}

/** Deletes the snapshots that wait for their deletion. If VirtualBox still needs a snapshot, only its disk stays. */
export const finishDeletions = async (manage: VBoxManage, machine: string): Promise<void> => {
  for (const name of (await listNames(manage, machine)).toReversed()) {
    if (!name.startsWith(deletedPrefix)) continue
    const deleted = await manage.ask(['snapshot', machine, 'delete', name], isFork)
    await (deleted === undefined ? dropMemory(manage, machine, name) : saveDiskList(manage, machine))
  }
}

export const deleteSnapshot = async (manage: VBoxManage, machine: string, key: string): Promise<void> => {
  if ((await listKeys(manage, machine)).includes(key))
    await manage.act('snapshot', machine, 'edit', key, `--name=${deletedPrefix}${key}`)
  // The previous call may have been killed just after its deletion.
  else await saveDiskList(manage, machine)
  await finishDeletions(manage, machine)
}
