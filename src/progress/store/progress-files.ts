// A backup, the virtual machine and a desk of a class all move a learner's progress in the form of these files.

import { readdir, readFile } from 'node:fs/promises'
import { join, relative } from 'node:path'
import { environmentError } from '../../base/errors.ts'
import { writePrivateFile } from '../../base/files/private-file.ts'
import { getSparePath, guardStateWrite, isMissing, removeFile } from './files.ts'
import { type Home, locateHome } from './home.ts'

/** The key is the name of a file in the home, and the value is its text. */
export type ProgressFiles = Readonly<Record<string, string>>

const anyHome = locateHome({ QUORATE_HOME: '/home' })

export const getHomeFileName = (file: keyof Home): string =>
  relative(anyHome.folder, anyHome[file]).replaceAll('\\', '/')

export const getRecordingName = (run: string): string => `${getHomeFileName('recordings')}/${run}.json`

export const getEvidenceName = (run: string): string => `${getHomeFileName('challenges')}/${run}.json`

/** These folders have a file for each run of a drill or a challenge. */
export const runFolders = (['recordings', 'challenges'] as const).map(getHomeFileName)

const singleNames = (['learner', 'journal', 'imported', 'key', 'student', 'places'] as const).map(getHomeFileName)

/** Only these names are accepted from elsewhere, because the sender must not choose paths on this computer. */
export const isProgressName = (name: string, singles = singleNames): boolean =>
  singles.includes(name) || new RegExp(`^(?:${runFolders.join('|')})/[\\w-]{1,80}\\.json$`).test(name)

/** Lists the names of the files in `runFolders`. */
export const listRunFiles = async (home: Home): Promise<readonly string[]> => {
  const list = async (folder: string): Promise<readonly string[]> =>
    (await readdir(join(home.folder, folder)).catch(() => [])).map((name) => `${folder}/${name}`)
  return (await Promise.all(runFolders.map(list))).flat().filter((name) => isProgressName(name))
}

export const readProgressFiles = async (home: Home, singles = singleNames): Promise<ProgressFiles> => {
  const files: Record<string, string> = {}
  for (const name of [...singles, ...(await listRunFiles(home))]) {
    const path = join(home.folder, name)
    try {
      files[name] = await readFile(path, 'utf8')
    } catch (error) {
      if (!isMissing(error)) throw environmentError('file-unreadable', { path, detail: String(error) }, error)
    }
  }
  return files
}

/** Replaces each file atomically. */
export const writeProgressFiles = async (
  home: Home,
  files: Readonly<Record<string, string | Buffer>>
): Promise<void> => {
  for (const [name, content] of Object.entries(files)) {
    const path = join(home.folder, name)
    // The spare copy still has the old content.
    await removeFile(getSparePath(path))
    await guardStateWrite(path, () => writePrivateFile(path, content))
  }
}

/** Builds a script for `sh` that prints the files of a home on another machine, as lines of a name and base64. */
export const buildProgressScript = (folder: string, singles = singleNames): string =>
  `[ -d ${folder} ] || exit 0; cd ${folder}; for name in ${singles.join(' ')} ${getRecordingName('*')} ${getEvidenceName('*')}; do [ -f "$name" ] || continue; printf '%s ' "$name"; base64 -w 0 <"$name"; echo; done`

export const encodeProgress = (files: ProgressFiles): string =>
  Object.entries(files)
    .map(([name, text]) => `${name} ${Buffer.from(text).toString('base64')}\n`)
    .join('')

export const decodeProgress = (printed: string, singles = singleNames): ProgressFiles =>
  Object.fromEntries(
    printed
      .split('\n')
      .map((line) => line.split(' ', 2))
      .filter(([name = '']) => isProgressName(name, singles))
      .map(([name, content = '']) => [name, Buffer.from(content, 'base64').toString()])
  )
