// Parts of Debian that slow tests build once and keep in `.cache/debian`. Remove that folder to get today's packages.

import { join } from 'node:path'
import type { Job } from '../../src/base/job.ts'
import { type RunProgram, runProgram } from '../../src/base/programs/run.ts'
import type { Release } from '../../src/base/release.ts'
import { rootFolder } from '../../src/base/root.ts'
import { createHost } from '../../src/engines/host.ts'
import { type BuildContext, ensureImage } from '../../src/engines/image/build.ts'
import { findMirror } from '../../src/engines/image/mirror.ts'
import { type Architecture, findArchitecture, hashRecipe, recipeFolder } from '../../src/engines/image/recipe.ts'
import { findMissingPackages, installPackages } from '../../src/engines/install.ts'

export const debianCache = join(rootFolder, '.cache', 'debian')

/** The smoke test builds the controllers' image into this folder. Other tests take the image from there. */
export const sharedImages = join(rootFolder, '.cache', 'e2e-home', 'cache', 'images')

export const silentJob: Job = { report: () => undefined, signal: new AbortController().signal }

export const ownArchitecture = findArchitecture(process.arch) as Architecture

/** Installs programs that are missing. @param programs with their packages */
export const need = async (programs: Readonly<Record<string, string>>): Promise<void> => {
  const host = createHost(runProgram)
  if (host.user !== 'root') throw new Error('These tests build root file systems, and need root.')
  const missing = await findMissingPackages(host, { mmdebstrap: 'mmdebstrap', ...programs })
  if (missing.length > 0) await installPackages(host, missing, silentJob)
}

/** The sources of a release on the mirror of this machine. */
export const sourcesOf = async (release: Release): Promise<readonly string[]> =>
  (await findMirror({ runProgram, target: { architecture: ownArchitecture, release } })).sources

/** The controllers' image as Quorate builds it, also for another processor. */
export const controllerImage = async (architecture: Architecture) => {
  const forArchitecture: RunProgram = (file, args, options) =>
    runProgram(
      file,
      args.flatMap((one) => (one === 'mmdebstrap' ? [one, `--architectures=${architecture.debian}`] : one)),
      options
    )
  const build: BuildContext = {
    runProgram: forArchitecture,
    recipeFolder,
    imagesFolder: architecture === ownArchitecture ? sharedImages : join(debianCache, `images-${architecture.debian}`),
    target: { architecture, release: 13 },
    user: 'root'
  }
  const hash = await hashRecipe(recipeFolder, build.target)
  await ensureImage(build, hash, silentJob)
  return { build, hash }
}
