// Every command looks at the files that go into the virtual machine. Node's `glob` and `cp` would take a second.

import { createHash } from 'node:crypto'
import { copyFileSync, globSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import * as z from 'zod'
import { rootFolder } from '../../base/root.ts'
import { listFilesBelow, listFolderNames } from '../../course/load/files.ts'

/** The stamp changes when a file in one of the folders changes. */
export const stampFolders = (...folders: readonly string[]): string => {
  const digest = createHash('sha256')
  for (const path of folders.flatMap((folder) => listFilesBelow(folder))) {
    const { size, mtimeMs } = statSync(path)
    digest.update(`${path} ${size} ${mtimeMs}\n`)
  }
  return digest.digest('hex').slice(0, 12)
}

const manifestSchema = z.looseObject({ files: z.array(z.string()) })

/** Copies the package without its scripts. npm 10 runs `prepare` despite `--ignore-scripts`, which needs a clone. */
export const copyPackage = (to: string): void => {
  const manifest = manifestSchema.parse(JSON.parse(readFileSync(join(rootFolder, 'package.json'), 'utf8')))
  const find = (patterns: string[]): readonly string[] => globSync(patterns, { cwd: rootFolder })
  const leftOut = new Set(find(manifest.files.flatMap((pattern) => (pattern.startsWith('!') ? pattern.slice(1) : []))))
  const copy = (name: string): void => {
    const from = join(rootFolder, name)
    if (leftOut.has(name)) return
    if (statSync(from).isDirectory()) {
      mkdirSync(join(to, name), { recursive: true })
      for (const inner of listFolderNames(from)) copy(join(name, inner))
    } else copyFileSync(from, join(to, name))
  }
  for (const name of find(['LICENSE', 'README*', ...manifest.files.filter((pattern) => !pattern.startsWith('!'))])) {
    mkdirSync(dirname(join(to, name)), { recursive: true })
    copy(name)
  }
  writeFileSync(join(to, 'package.json'), JSON.stringify({ ...manifest, scripts: undefined }, undefined, 2))
}
