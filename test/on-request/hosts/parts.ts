// Programs of others that these tests fetch once, and keep in `.cache/debian`.

import { existsSync, mkdirSync, renameSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { execa } from 'execa'
import { debianCache, need, sourcesOf } from '../../support/debian.ts'

/** Makes a file or folder unless it is there, whole or not at all. @returns its path */
export const cached = async (name: string, make: (path: string) => Promise<unknown>): Promise<string> => {
  const path = join(debianCache, name)
  if (existsSync(path)) return path
  mkdirSync(debianCache, { recursive: true })
  rmSync(`${path}.new`, { recursive: true, force: true })
  await make(`${path}.new`)
  renameSync(`${path}.new`, path)
  return path
}

/** The folder of an npm package, also of one for another system. */
export const npmPackage = async (name: string, version: string): Promise<string> => {
  const options = ['--force', '--no-save', '--no-package-lock', '--ignore-scripts', '--prefix']
  const folder = await cached(`${name}-${version}`, (path) =>
    execa('npm', ['install', `${name}@${version}`, ...options, path])
  )
  return join(folder, 'node_modules', name)
}

/** The root file system of a small Debian 13. Needs root. */
export const debianRoot = (name: string, ...packages: readonly string[]): Promise<string> =>
  cached(name, async (path) => {
    await need({})
    const options = ['--mode=unshare', '--variant=apt', '--dpkgopt=force-unsafe-io', `--include=${packages.join()}`]
    await execa('mmdebstrap', [...options, 'trixie', path, ...(await sourcesOf(13))])
  })
