// The backup store is saved and restored with the controllers. Otherwise it would keep backups of rolled-back work.

import { cp, link, mkdir, readdir, rm } from 'node:fs/promises'
import { join } from 'node:path'
import type { Home } from './home.ts'

export const getBackupPaths = ({ hostServices }: Home) => ({
  folder: join(hostServices, 'backups', 'files'),
  uploads: join(hostServices, 'backups', 'uploads'),
  savedIn: (key: string): string => join(hostServices, 'backups', `saved-${key.replace(/[^\w-]/g, '_')}`)
})

type BackupAct = 'save' | 'restore' | 'delete'

/** Finds the folder that an act on a snapshot replaces, and the folder from which the files come. */
const findBackupFolders = (
  home: Home,
  act: BackupAct,
  key: string
): { readonly to: string; readonly from?: string } => {
  const { folder, savedIn } = getBackupPaths(home)
  if (act === 'delete') return { to: savedIn(key) }
  return act === 'save' ? { from: folder, to: savedIn(key) } : { from: savedIn(key), to: folder }
}

/** The call can be repeated after an interruption. A snapshot without a folder had no backups. */
export const snapshotBackups = async (home: Home, act: BackupAct, key: string): Promise<void> => {
  const { from, to } = findBackupFolders(home, act, key)
  await rm(to, { recursive: true, force: true })
  if (from === undefined) return
  for (const name of await readdir(from).catch(() => [])) {
    await mkdir(to, { recursive: true })
    const [source, target] = [join(from, name), join(to, name)]
    // Not every file system has hard links.
    await link(source, target).catch(() => cp(source, target, { preserveTimestamps: true }))
  }
}
