import { createHash } from 'node:crypto'
import { open, readFile } from 'node:fs/promises'
import { environmentError } from '../../common/errors.ts'
import { currentView } from './attempts.ts'
import { isMissing, writingState } from './files.ts'
import type { Home } from './home.ts'
import { markImported } from './imported.ts'
import { type JournalEvent, type JournalLine, lineSchema } from './journal-line.ts'
import { waitForLock } from './lock.ts'
import { readOpenWorkspace } from './record.ts'
import { upgradeJournal } from './upgrade-journal.ts'

export type { JournalEvent, JournalLine }

export interface SubmittedJournal {
  readonly lines: readonly JournalLine[]
  /** The number of the first line, from 1, that does not have the hash of the line before it: there the journal was edited. */
  readonly brokenAt?: number
}

/** The longest accepted line, in characters. The longest that Quorate writes has the outcomes of all checks of a lab. */
const maxLineLength = 16_384

/**
 * Reads a submitted journal and verifies its hashes.
 * @throws where a line is not valid
 */
export const parseJournal = (text: string): SubmittedJournal => {
  const written = text.split('\n').filter((line) => line !== '')
  const lines = written.map((line) => {
    const read = lineSchema.parse(line.length > maxLineLength ? undefined : JSON.parse(line))
    if (Number.isNaN(Date.parse(read.at))) throw new RangeError('a line without a time')
    return read
  })
  const broken = lines.findIndex(({ previous }, index) => previous !== referenceTo(written[index - 1]))
  return { lines, ...(broken < 0 ? {} : { brokenAt: broken + 1 }) }
}

/** Stands in the first line for the hash of the line before. */
const beginning = '0'.repeat(64)

const hashOf = (line: string): string => createHash('sha256').update(line).digest('hex')

/** The value of `previous` for the line after this text. */
export const referenceTo = (before: string | undefined): string => (before === undefined ? beginning : hashOf(before))

/** The text without an incomplete last line, which a power failure can leave. */
const wholeLines = (text: string): string => text.slice(0, text.lastIndexOf('\n') + 1)

/** The text of the journal, for a submission. */
export const readJournalText = async (home: Home): Promise<string> => wholeLines(await readText(home))

const readText = async (home: Home): Promise<string> => {
  try {
    return await readFile(home.journal, 'utf8')
  } catch (error) {
    if (isMissing(error)) return ''
    throw environmentError('file-unreadable', { path: home.journal, detail: String(error) }, error)
  }
}

/** The events of all workspaces, oldest first. */
export const readAllLines = async (home: Home): Promise<readonly JournalLine[]> => {
  const lines = wholeLines(await readText(home))
    .split('\n')
    .filter((line) => line !== '')
  const parse = (line: string): JournalLine => {
    try {
      return lineSchema.parse(JSON.parse(line))
    } catch (error) {
      throw environmentError('file-damaged', { path: home.journal }, error)
    }
  }
  return markImported(home, upgradeJournal(lines.map(parse)))
}

/** The events that count now: see `currentView`. */
export const readJournal = async (home: Home): Promise<readonly JournalLine[]> => currentView(await readAllLines(home))

/**
 * Appends events and syncs them to disk. Each line has the hash of the one before, which reveals lines that were edited or
 * removed. An event without a time is dated now, and an event without a workspace belongs to the open one.
 */
export const appendJournal = async (
  home: Home,
  ...events: readonly (JournalEvent & { at?: string })[]
): Promise<void> => {
  const lock = await waitForLock(home.journalLock, 'journal')
  try {
    const workspace = await readOpenWorkspace(home)
    const placed = events.map((event) => ({ ...event, workspace: event.workspace ?? workspace }))
    await writingState(home.journal, () => append(home, placed))
  } finally {
    await lock.release()
  }
}

const append = async (home: Home, events: readonly JournalEvent[]): Promise<void> => {
  const text = await readText(home)
  const whole = wholeLines(text)
  let previous = whole === '' ? beginning : hashOf(whole.slice(whole.lastIndexOf('\n', whole.length - 2) + 1, -1))
  let added = ''
  for (const event of events) {
    const line = JSON.stringify({ at: new Date().toISOString(), previous, ...event })
    added += `${line}\n`
    previous = hashOf(line)
  }
  const file = await open(home.journal, 'a', 0o600)
  try {
    if (whole.length !== text.length) await file.truncate(Buffer.byteLength(whole))
    await file.appendFile(added)
    await file.sync()
  } finally {
    await file.close()
  }
}
