// Copies a learner's home between the desk and the instructor's machine. Data from a desk is untrusted.

import { mkdir, readdir, readFile } from 'node:fs/promises'
import { dirname, join, relative } from 'node:path'
import writeFileAtomic from 'write-file-atomic'
import { environmentError } from '../../errors.ts'
import { removeFile, writingState } from '../../lab/store/files.ts'
import type { Home } from '../../lab/store/home.ts'
import { parseJournal, readJournalText } from '../../lab/store/journal.ts'
import { deskHome } from '../names.ts'
import type { SeatOnSite } from './seat.ts'

type Desk = Pick<SeatOnSite, 'run'>

const nameOf = (path: string): string => relative(deskHome.folder, path)

const [journal, record, recordings] = [nameOf(deskHome.journal), nameOf(deskHome.record), nameOf(deskHome.recordings)]
const singles = [journal, record, nameOf(deskHome.places)]

const isWanted = (name: string): boolean =>
  singles.includes(name) || new RegExp(`^${recordings}/[\\w-]{1,80}\\.json$`).test(name)

const most = { bytes: 64 * 1024 ** 2, files: 300 } as const

/** The files in the output of `printFiles`, by their names in the home. Other names are dropped. */
const filesIn = (printed: string): ReadonlyMap<string, Buffer> =>
  new Map(
    printed
      .split('\n')
      .map((line) => line.split(' ', 2))
      .flatMap(([name = '', content = '']) => (isWanted(name) ? [[name, Buffer.from(content, 'base64')] as const] : []))
      .slice(0, most.files)
  )

const printFiles = `cd ${deskHome.folder} 2>/dev/null || exit 0
for file in ${singles.join(' ')} ${recordings}/*.json; do
  [ ! -f "$file" ] || { printf '%s ' "$file"; base64 -w 0 "$file"; echo; }
done`

const isJournal = (text: string): boolean => {
  try {
    parseJournal(text)
    return true
  } catch {
    return false
  }
}

/**
 * Fetches journal, lab record and recordings. A journal only grows: one that does not go on from the copy replaces nothing.
 * @returns whether the journal has grown
 * @throws environment error `class-journal-lost`
 */
export const fetchHome = async (desk: Desk, copy: Home): Promise<boolean> => {
  const files = new Map(filesIn(await desk.run(printFiles, { bytes: most.bytes })))
  const fetched = files.get(journal)?.toString() ?? ''
  const [before, now] = [await readJournalText(copy), fetched.slice(0, fetched.lastIndexOf('\n') + 1)]
  if (!now.startsWith(before) || !isJournal(now)) throw environmentError('class-journal-lost', {})
  files.set(journal, Buffer.from(now))
  if (!files.has(record)) await removeFile(copy.record)
  for (const [name, content] of files) {
    const path = join(copy.folder, name)
    await writingState(path, async () => {
      await mkdir(dirname(path), { recursive: true, mode: 0o700 })
      await writeFileAtomic(path, content, { mode: 0o600 })
    })
  }
  return now !== before
}

/** Writes files into the home of a desk, by their paths there. */
export const putFiles = async (
  desk: Desk,
  files: readonly (readonly [path: string, content: Buffer])[]
): Promise<void> => {
  const script = `umask 077
while read -r file content; do
  mkdir -p "\${file%/*}"; printf %s "$content" | base64 -d >"$file.new"; mv "$file.new" "$file"
done; sync`
  await desk.run(script, { stdin: files.map(([path, content]) => `${path} ${content.toString('base64')}\n`).join('') })
}

/** Gives a desk the fetched files. The lab record is only of use with the controllers that it was fetched from. */
export const putBack = async (desk: Desk, copy: Home, lab: 'with-lab' | 'without-lab'): Promise<void> => {
  const recorded = (await readdir(copy.recordings).catch(() => [])).map((name) => `${recordings}/${name}`)
  const names = [...singles, ...recorded].filter((name) => isWanted(name) && (lab === 'with-lab' || name !== record))
  const files = await Promise.all(
    names.map(async (name) => {
      const content = await readFile(join(copy.folder, name)).catch(() => undefined)
      return content === undefined ? [] : [[join(deskHome.folder, name), content] as const]
    })
  )
  await putFiles(desk, files.flat())
}
