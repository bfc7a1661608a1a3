import { readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Release } from '../../base/release.ts'
import { basePackages, listLabPackages, listRecipeFiles } from '../image/recipe.ts'
import { boxFolder } from './box.ts'

/** This line marks the end of a file within the script. No file has such a line. */
const end = 'END OF FILE'

/** Builds a shell script that writes files into the folder `$recipe`. */
const unpacking = (files: readonly (readonly [path: string, text: string])[]): string =>
  files
    .map(
      ([path, text]) => `mkdir -p "$(dirname "$recipe/${path}")"\ncat >"$recipe/${path}" <<'${end}'\n${text}${end}\n`
    )
    .join('')

/**
 * Builds the script that turns a machine from any Debian box into a controller. The script contains all files of
 * the recipe, because Vagrant copies one file into a machine at once, but takes half a minute for twenty files.
 */
export const buildEquipScript = async (recipeFolder: string, release: Release): Promise<string> => {
  const paths = (await listRecipeFiles(recipeFolder)).filter((path) => !path.startsWith('templates'))
  const files = await Promise.all(
    [...paths.map((path) => join(recipeFolder, path)), join(boxFolder, 'machine.sh')].map((path) =>
      readFile(path, 'utf8')
    )
  )
  const named = [...paths.map((path) => path.replaceAll('\\', '/')), 'machine.sh'].map(
    (path, index) => [path, files[index] ?? ''] as const
  )
  return [
    '#!/bin/sh',
    'set -eu',
    'recipe=$(mktemp -d)',
    unpacking(named).trimEnd(),
    `release=${release}`,
    `base='${basePackages.join(' ')}'`,
    `packages='${listLabPackages(release).join(' ')}'`,
    await readFile(join(boxFolder, 'equip.sh'), 'utf8')
  ].join('\n')
}
