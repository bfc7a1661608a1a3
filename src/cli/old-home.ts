import { readFile } from 'node:fs/promises'
import { QuorateError } from '../common/errors.ts'
import type { Home } from '../lab/store/home.ts'

/** Comes before every command. A home that cannot be upgraded now is left as it is, and the command itself names the trouble. */
export const upgradeIfOld = async (home: Home, courseFolder: string): Promise<void> => {
  // Most commands need no schema of the record, and loading one would slow their start.
  const isOld = /^\{\s*"version": ?1,/.test(await readFile(home.manifest, 'utf8').catch(() => ''))
  if (!isOld) return
  const { upgradeHome } = await import('../lab/workspace/upgrade-home.ts')
  await upgradeHome(home, courseFolder).catch((error: unknown) => {
    if (!(error instanceof QuorateError)) throw error
  })
}
