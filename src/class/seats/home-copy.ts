// This module copies a learner's home between the desk and the instructor's machine. Data from a desk is untrusted.

import { existsSync } from 'node:fs'
import { cp, mkdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { environmentError } from '../../base/errors.ts'
import { listRuns } from '../../progress/drills/runs.ts'
import { listChallengeRuns } from '../../progress/journal/challenges.ts'
import { parseJournal, readJournalText } from '../../progress/journal/journal.ts'
import { upgradeJournal } from '../../progress/journal/upgrade-journal.ts'
import { listRunsThatMayCount } from '../../progress/score/challenges.ts'
import { guardStateWrite, removeFile } from '../../progress/store/files.ts'
import type { Home } from '../../progress/store/home.ts'
import { waitForLock } from '../../progress/store/lock.ts'
import {
  buildProgressScript,
  decodeProgress,
  getEvidenceName,
  getHomeFileName,
  getRecordingName,
  listRunFiles,
  readProgressFiles,
  runFolders,
  writeProgressFiles
} from '../../progress/store/progress-files.ts'
import { deskHome } from '../names.ts'
import type { SeatOnMachine } from './seat.ts'

type Desk = Pick<SeatOnMachine, 'run'>

const [journal, manifest] = [getHomeFileName('journal'), getHomeFileName('manifest')]

/** The seed and the key come from the instructor, and never from a desk. */
const singles = [journal, manifest, getHomeFileName('places')]

/** This limit applies to the output of a desk. */
const maxBytes = 64 * 1024 ** 2

/** These limits apply to all recordings in a copy together. A drill of half an hour takes about 50 kB. */
const maxRecordings = { bytes: 16 * 1024 ** 2, files: 300 } as const

const isJournal = (text: string): boolean => {
  try {
    parseJournal(text)
    return true
  } catch {
    return false
  }
}

/**
 * Lists the recordings that a copy has no room for. Runs that may count for the grade are kept first: the evidence of
 * challenges, and the earliest runs of each drill in the journal. Then come runs with another seed, and last the
 * recordings that the journal does not name, such as measurements.
 */
const listSurplusRecordings = (sizes: ReadonlyMap<string, number>, journalText: string): readonly string[] => {
  const { lines } = parseJournal(journalText)
  const ended = listRuns(lines).filter((run) => run.ended !== undefined)
  const own = Map.groupBy(
    ended.filter(({ attempt }) => attempt !== undefined),
    ({ drill }) => drill
  )
  const byTurn = [...own.values()]
    .flatMap((runs) => runs.map(({ run }, turn) => ({ run, turn })))
    .sort((one, other) => one.turn - other.turn)
  const ofChallenges = listRunsThatMayCount(listChallengeRuns(upgradeJournal(lines))).map(({ id }) =>
    getEvidenceName(id)
  )
  const named = [...ofChallenges, ...[...byTurn, ...ended].map(({ run }) => getRecordingName(run))].filter((name) =>
    sizes.has(name)
  )
  let { bytes, files }: { bytes: number; files: number } = maxRecordings
  return [...new Set([...named, ...sizes.keys()])].filter((name) => {
    const size = sizes.get(name) ?? 0
    if (files === 0 || size > bytes) return true
    files -= 1
    bytes -= size
    return false
  })
}

/** Finds the sizes of the recordings that a copy would have with the fetched files. */
const sizesWith = async (copy: Home, fetched: ReadonlyMap<string, string>): Promise<ReadonlyMap<string, number>> => {
  const sizes = new Map<string, number>()
  for (const name of await listRunFiles(copy)) sizes.set(name, (await stat(join(copy.folder, name))).size)
  for (const [name, text] of fetched) if (!singles.includes(name)) sizes.set(name, Buffer.byteLength(text))
  return sizes
}

/** @param before is the journal that the copy had when the fetch began */
const storeFetched = async (copy: Home, files: Map<string, string>, before: string): Promise<void> => {
  const [fetched = '', present] = [files.get(journal), await readJournalText(copy)]
  // The scheduler fetches beside other commands, and a slower fetch must not replace a newer copy.
  if (present !== before && !fetched.startsWith(present)) return
  if (!files.has(manifest)) await removeFile(copy.manifest)
  for (const name of listSurplusRecordings(await sizesWith(copy, files), fetched)) {
    files.delete(name)
    await removeFile(join(copy.folder, name))
  }
  await writeProgressFiles(copy, Object.fromEntries(files))
}

/**
 * Fetches journal, manifest and recordings. A journal only grows, so the fetched journal has to continue the copy.
 * @returns whether the journal has grown
 * @throws environment error `class-journal-lost`
 */
export const fetchHome = async (desk: Desk, copy: Home): Promise<boolean> => {
  const before = await readJournalText(copy)
  const printed = await desk.run(buildProgressScript(deskHome.folder, singles), { bytes: maxBytes })
  const files = new Map(Object.entries(decodeProgress(printed, singles)))
  const fetched = files.get(journal) ?? ''
  const now = fetched.slice(0, fetched.lastIndexOf('\n') + 1)
  // A copy that was damaged on this machine proves nothing against the desk.
  if ((!now.startsWith(before) && isJournal(before)) || !isJournal(now))
    throw environmentError('class-journal-lost', {})
  files.set(journal, now)
  await using _lock = await waitForLock(join(copy.folder, 'fetch.lock'), 'class fetch')
  await storeFetched(copy, files, before)
  return now !== before
}

/** Copies the fetched files from one home of the instructor's machine to another. */
export const copyHome = async (from: Home, to: Home): Promise<void> => {
  await guardStateWrite(to.folder, async () => {
    await mkdir(to.folder, { recursive: true, mode: 0o700 })
    for (const name of [...singles, ...runFolders].filter((one) => existsSync(join(from.folder, one))))
      await cp(join(from.folder, name), join(to.folder, name), { recursive: true })
  })
}

/** Writes files into the home of a desk, by their paths there. An unchanged file keeps its time. */
export const putFiles = async (
  desk: Desk,
  files: readonly (readonly [path: string, content: Buffer])[]
): Promise<void> => {
  const script = `umask 077
while read -r file content; do
  mkdir -p "\${file%/*}"; printf %s "$content" | base64 -d >"$file.new"
  if cmp -s "$file.new" "$file"; then rm "$file.new"; else mv "$file.new" "$file"; fi
done; sync`
  await desk.run(script, { stdin: files.map(([path, content]) => `${path} ${content.toString('base64')}\n`).join('') })
}

/** Gives a desk the fetched files. The manifest is only useful with the controllers that it was fetched from. */
export const restoreFetchedFiles = async (desk: Desk, copy: Home, lab: 'with-lab' | 'without-lab'): Promise<void> => {
  const files = await readProgressFiles(
    copy,
    singles.filter((name) => lab === 'with-lab' || name !== manifest)
  )
  await putFiles(
    desk,
    Object.entries(files).map(([name, text]) => [join(deskHome.folder, name), Buffer.from(text)])
  )
}
