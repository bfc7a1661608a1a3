// One atomic write decides an import. A command that finds the written file completes the import.

import { hash } from 'node:crypto'
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import * as z from 'zod'
import { environmentError } from '../../base/errors.ts'
import { refuseDuringDrill } from '../../progress/store/drill.ts'
import { getSparePath, readJson, removeFile, writeJson } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import { acquireLock, acquireUiLock, waitForLock } from '../../progress/store/lock.ts'
import { readManifest } from '../../progress/store/manifest.ts'
import {
  getHomeFileName,
  type ProgressFiles,
  readProgressFiles,
  writeProgressFiles
} from '../../progress/store/progress-files.ts'
import { endServiceProcess } from '../../testbed/host-services/host-services.ts'
import { backupEnding, findSeed, packBackup, readBackup } from './file.ts'
import { type ImportPlan, planImport } from './plan.ts'

const changeSchema = z.object({ write: z.record(z.string(), z.string()), remove: z.array(z.string()) })

const endingFor = (files: ProgressFiles): string =>
  `-${hash('sha256', findSeed(files) ?? '').slice(0, 8)}${backupEnding}`

/** Writes progress as a backup into the home. @returns its path */
export const setAside = async (home: Home, files: ProgressFiles): Promise<string> => {
  const name = `${getHomeFileName('replaced')}/${new Date().toISOString().replace(/[:.]/g, '-')}${endingFor(files)}`
  await writeProgressFiles(home, { [name]: packBackup(files) })
  return join(home.folder, name)
}

/** Adds the last work with the same values that was set aside, so that two imports in a row take no answers back. */
const withReplacedWork = async (home: Home, files: ProgressFiles): Promise<ProgressFiles> => {
  const names = await readdir(home.replaced).catch(() => [])
  const last = names.toSorted().findLast((name) => name.endsWith(endingFor(files)))
  const backup = last && (await readBackup(join(home.replaced, last)).catch(() => undefined))
  return backup ? planImport(backup.files, files).after : files
}

/** Plans an import without changing anything. @throws the call errors of `planImport` */
export const previewImport = async (home: Home, files: ProgressFiles): Promise<ImportPlan> => {
  await refuseDuringDrill(home)
  const [before, manifest] = await Promise.all([readProgressFiles(home), readManifest(home)])
  return planImport(
    before,
    findSeed(before) === findSeed(files) ? files : await withReplacedWork(home, files),
    manifest?.id
  )
}

const withLocks = async <T>(home: Home, command: string, work: () => Promise<T>): Promise<T> => {
  await using _ofTestbed = await acquireLock(home.lock, command)
  // An open UI would go on with the values that it has read.
  await using _ofUi = await acquireUiLock(home.uiLock, command)
  await using _ofJournal = await waitForLock(home.journalLock, command)
  return await work()
}

const applyChange = async (home: Home): Promise<void> => {
  const change = await readJson(home.importing, changeSchema)
  if (change === undefined) return
  await writeProgressFiles(home, change.write)
  // The other files get their spare copies when they are read. The journal would get its copy only with a new entry.
  const journal = change.write[getHomeFileName('journal')]
  if (journal !== undefined) await writeProgressFiles(home, { [getSparePath(getHomeFileName('journal'))]: journal })
  for (const name of change.remove) await removeFile(join(home.folder, name))
  // The password of the virtual BMC comes from the seed. The next command starts it again.
  if (getHomeFileName('learner') in change.write) await endServiceProcess(home)
  await removeFile(home.importing)
}

/** Completes an import that was killed. */
export const finishImport = (home: Home): Promise<void> => withLocks(home, 'quorate import', () => applyChange(home))

/**
 * @param more has other files of the home that change together with the progress
 * @returns the backup of the progress from before, if there was any
 * @throws environment error `import-outdated`
 */
export const performImport = (
  home: Home,
  { before, after, kind }: ImportPlan,
  more: ProgressFiles = {}
): Promise<string | undefined> =>
  withLocks(home, 'quorate import', async () => {
    if (!isDeepStrictEqual(await readProgressFiles(home), before)) throw environmentError('import-outdated', {})
    const hasAnything = kind !== 'first' || getHomeFileName('key') in before || getHomeFileName('journal') in before
    const kept = hasAnything ? await setAside(home, before) : undefined
    const write = Object.fromEntries(Object.entries(after).filter(([name, text]) => before[name] !== text))
    const remove = Object.keys(before).filter((name) => !(name in after))
    await writeJson(home.importing, { write: { ...write, ...more }, remove })
    await applyChange(home)
    return kept
  })
