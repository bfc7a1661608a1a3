// A learner's progress goes into a new machine, and comes out of one that is removed: as lines of a name and base64.

import { existsSync, globSync } from 'node:fs'
import { copyFile, mkdir, readFile } from 'node:fs/promises'
import { dirname, join, relative } from 'node:path'
import writeFileAtomic from 'write-file-atomic'
import { writingState } from '../lab/store/files.ts'
import type { Home } from '../lab/store/home.ts'

/** The home of Quorate in the machine, for `sh`. */
const homeInside = '"$HOME/.local/share/quorate"'

const nameIn = (home: Home, path: string): string => relative(home.folder, path).replaceAll('\\', '/')

/** The points of a drill come from its recording. */
const patternsOf = (home: Home): readonly string[] =>
  [home.learner, home.journal, home.key, home.places, join(home.recordings, '*.json')].map((path) => nameIn(home, path))

export const readProgress = async (home: Home): Promise<string> => {
  const files = globSync([...patternsOf(home)], { cwd: home.folder }).map((name) => join(home.folder, name))
  const lines = files.map(async (file) => `${nameIn(home, file)} ${await readFile(file, 'base64')}\n`)
  return (await Promise.all(lines)).join('')
}

/** Takes the lines in the machine. A file that is there already is newer. */
export const takeProgress = `umask 077; mkdir -p ${homeInside}; cd ${homeInside}; while read -r name content; do [ ! -e "$name" ] || continue; mkdir -p "$(dirname "$name")"; echo "$content" | base64 -d >new; mv new "$name"; done`

/** Prints the lines in the machine. */
export const printProgress = (home: Home): string =>
  `[ -d ${homeInside} ] || exit 0; cd ${homeInside}; for name in ${patternsOf(home).join(' ')}; do [ -f "$name" ] || continue; printf '%s ' "$name"; base64 -w 0 <"$name"; echo; done`

/** Prints the record of each class in the machine, also of one that has ended: the work of its learners is beside it. */
export const printClasses = `find "$HOME" -path '*/class/class*.json' 2>/dev/null || true`

/**
 * Writes the lines into the home. Names other than those asked for are dropped: the machine must not choose paths out here.
 * @returns copies of the files that have changed on this computer meanwhile, such as the journal of a lab of Vagrant
 */
export const writeProgress = async (home: Home, lines: string): Promise<readonly string[]> => {
  const names = patternsOf(home).map((pattern) => pattern.replaceAll('.', '\\.').replace('*', '[\\w-]+'))
  const copies: string[] = []
  for (const [, name = '', encoded = ''] of lines.matchAll(new RegExp(`^(${names.join('|')}) (.+)$`, 'gm'))) {
    const [file, content] = [join(home.folder, name), Buffer.from(encoded, 'base64')]
    await writingState(file, async () => {
      const isPrecious = [home.learner, home.journal, home.key].includes(file) && existsSync(file)
      if (isPrecious && !content.toString().startsWith(await readFile(file, 'utf8'))) {
        const copy = `${file}.${Date.now()}`
        await copyFile(file, copy)
        copies.push(copy)
      }
      await mkdir(dirname(file), { recursive: true, mode: 0o700 })
      await writeFileAtomic(file, content, { mode: 0o600 })
    })
  }
  return copies
}
