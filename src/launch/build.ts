// This script bundles the program into dist/.

import { chmodSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { BuildFailure } from 'esbuild'
import { build, digestProduct, packages } from './fresh.js'
import { type BundledFiles, collectNotices } from './licences.ts'
import { chooseMessages } from './messages.js'
import { replaceFolder } from './replace-folder.js'
import { isFullDisk, SetupFailed, withExplanations } from './setup-errors.js'

const root = resolve(import.meta.dirname, '../..')
const messages = chooseMessages(process.env)

/** Tests whether a build failed because of our own sources, and not because of a package or esbuild itself. */
const isInSources = ({ errors = [] }: Partial<BuildFailure>): boolean =>
  errors.length > 0 &&
  errors.every(
    ({ location, text }) =>
      location !== null && !location.file.includes('node_modules') && !/^Could not resolve "[^.]/.test(text)
  )

/** Bundles the program. If packages are damaged, their stamp is removed, so that the next start installs them again. */
const bundleInto = async (folder: string): Promise<BundledFiles> => {
  try {
    const { bundle, bundlePage, bundleSite } = await import('./bundle.ts')
    const [program, page] = [await bundle('src/bin.ts', folder), await bundlePage(join(folder, 'web'))]
    const site = await bundleSite(join(folder, 'site'))
    // Instructors publish the site's script, so it takes its own notices along.
    writeFileSync(join(folder, 'site', 'licences.txt'), collectNotices(root, site.metafile))
    return { outputs: { ...program.metafile.outputs, ...page.metafile.outputs, ...site.metafile.outputs } }
  } catch (error) {
    if (isFullDisk(String(error))) throw new SetupFailed(3, messages.diskFull({ folder: root }))
    if (isInSources(error as BuildFailure)) throw new SetupFailed(3, messages.buildFailed)
    rmSync(join(root, packages.stampFile), { force: true })
    throw new SetupFailed(3, messages.packagesDamaged)
  }
}

const make = (): Promise<void> =>
  replaceFolder(root, 'dist', async (aside) => {
    const made = `${aside}/dist`
    // The digest is taken before bundling. If a source changes meanwhile, the build counts as outdated.
    const digest = digestProduct(root, build)
    const bundled = await bundleInto(join(root, made))
    chmodSync(join(root, made, 'bin.js'), 0o755)
    writeFileSync(join(root, made, 'licences.txt'), collectNotices(root, bundled))
    writeFileSync(join(root, aside, build.stampFile), digest)
    return made
  })

process.exitCode = await withExplanations(root, messages, async () => {
  await make()
  return 0
})
