import { readFile } from 'node:fs/promises'
import { QuorateError } from '../common/errors.ts'
import type { Home } from '../lab/store/home.ts'

/** Runs before every command. A home that cannot be upgraded now stays unchanged, and the command names the trouble. */
export const upgradeIfOld = async (home: Home, courseFolder: string): Promise<void> => {
  // Most commands do not need the schema of the manifest, and loading the schema would slow their start.
  const isOld = /^\{\s*"version": ?1,/.test(await readFile(home.manifest, 'utf8').catch(() => ''))
  if (!isOld) return
  const { upgradeHome } = await import('../lab/workspace/upgrade-home.ts')
  await upgradeHome(home, courseFolder).catch((error: unknown) => {
    if (!(error instanceof QuorateError)) throw error
  })
}
