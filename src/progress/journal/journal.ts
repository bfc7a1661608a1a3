import { createHash } from 'node:crypto'
import { existsSync } from 'node:fs'
import { appendFile, open, readFile, stat } from 'node:fs/promises'
import { environmentError } from '../../base/errors.ts'
import { privateFileMode, writePrivateFile } from '../../base/files/private-file.ts'
import { getSparePath, guardStateWrite, isMissing } from '../store/files.ts'
import type { Home } from '../store/home.ts'
import { makeProgressLostError } from '../store/learner.ts'
import { waitForLock } from '../store/lock.ts'
import { findTestbedId, readOpenWorkspace } from '../store/manifest.ts'
import { selectCurrentLines } from './attempts.ts'
import { markImported } from './imported.ts'
import { type JournalEvent, type JournalLine, parseLine } from './journal-line.ts'
import { splitExamResults, upgradeJournal } from './upgrade-journal.ts'

export type { JournalEvent, JournalLine }

export interface SubmittedJournal {
  readonly lines: readonly JournalLine[]
  /** The journal was edited at this line, counted from 1: the first line that lacks the previous line's hash. */
  readonly brokenAt?: number
}

/** The limit is in characters. The longest line that Quorate writes has the outcomes of all checks of a lab. */
const maxLineLength = 16_384

/** Quorate begins each line with these two keys. */
const head = /^\{"at":"([\w:.-]+)","previous":"([0-9a-f]{64})",/

/** Most lines of a long journal differ only in their heads, so each event is parsed once. @throws for a bad line */
const parseLines = (written: readonly string[]): JournalLine[] => {
  const known = new Map<string, JournalLine>()
  return written.map((text) => {
    const [start = '', at, previous] = head.exec(text) ?? []
    const event = text.slice(start.length)
    const same = known.get(event)
    if (same !== undefined && at !== undefined && previous !== undefined) return { ...same, at, previous }
    const line = parseLine(JSON.parse(text))
    if (line.at === at && line.previous === previous) known.set(event, line)
    return line
  })
}

const splitLines = (text: string): readonly string[] => text.split('\n').filter((line) => line !== '')

/** Reads a submitted journal and verifies its hashes. @throws if a line is not valid */
export const parseJournal = (text: string): SubmittedJournal => {
  const written = splitLines(text)
  if (written.some((line) => line.length > maxLineLength)) throw new RangeError('a line that is too long')
  const lines = parseLines(written)
  if (lines.some(({ at }) => Number.isNaN(Date.parse(at)))) throw new RangeError('a line without a time')
  const broken = lines.findIndex(({ previous }, index) => previous !== hashPreviousLine(written[index - 1]))
  return { lines, ...(broken < 0 ? {} : { brokenAt: broken + 1 }) }
}

/** The first line has this value in place of the hash of a previous line. */
const beginning = '0'.repeat(64)

const hashOf = (line: string): string => createHash('sha256').update(line).digest('hex')

/** Returns the value of `previous` for the line that follows the line `before`. */
export const hashPreviousLine = (before: string | undefined): string =>
  before === undefined ? beginning : hashOf(before)

/** Drops an incomplete last line, which a power failure can leave. */
const wholeLines = (bytes: Buffer): Buffer => bytes.subarray(0, bytes.lastIndexOf('\n') + 1)

const readBytes = async (path: string): Promise<Buffer> => {
  try {
    return await readFile(path)
  } catch (error) {
    if (isMissing(error)) return Buffer.alloc(0)
    throw environmentError('file-unreadable', { path, detail: String(error) }, error)
  }
}

/** Reads the unparsed text of the journal, for a submission. */
export const readJournalText = async (home: Home): Promise<string> =>
  wholeLines(await readBytes(home.journal)).toString()

interface StoredJournal {
  readonly bytes: Buffer
  readonly lines: readonly JournalLine[]
}

const noJournal: StoredJournal = { bytes: Buffer.alloc(0), lines: [] }

/** This cache works because one command reads the journal many times, and the journal only grows. */
let lastRead = noJournal

/** @returns undefined for a file with a damaged line */
const readStored = async (path: string): Promise<StoredJournal | undefined> => {
  const bytes = wholeLines(await readBytes(path))
  const known = lastRead.bytes.equals(bytes.subarray(0, lastRead.bytes.length)) ? lastRead : noJournal
  try {
    const added = parseLines(splitLines(bytes.toString('utf8', known.bytes.length)))
    lastRead = { bytes, lines: known.lines.concat(added) }
    return lastRead
  } catch {
    return undefined
  }
}

/**
 * Mends a damaged or emptied journal from its spare copy. The caller holds the lock of the journal.
 * @throws the errors of `makeProgressLostError`
 */
const readOrMend = async (home: Home): Promise<StoredJournal> => {
  const stored = await readStored(home.journal)
  if (stored?.lines.length) return stored
  const spare = await readStored(getSparePath(home.journal))
  if (spare?.lines.length) {
    await guardStateWrite(home.journal, () => writePrivateFile(home.journal, spare.bytes))
    return spare
  }
  const isEmptied = existsSync(home.journal) && (await findTestbedId(home)) !== undefined
  if (stored === undefined || isEmptied) throw await makeProgressLostError(home, home.journal)
  return stored
}

const withJournalLock = async <T>(home: Home, work: () => Promise<T>): Promise<T> => {
  await using _lock = await waitForLock(home.journalLock, 'journal')
  return await work()
}

type Result = Extract<JournalLine, { event: 'checked' }>

/** Lines with the same text share the object of their checks. */
const isSameResult = (first: Result | undefined, second: Result): boolean =>
  first?.checks === second.checks && first.isImported === second.isImported

/**
 * Keeps only the first and the last of a lab's equal results in a row. Points can depend on these two times.
 * Version 0.10.0 and earlier recorded each repeated result, and such lines slow commands down.
 */
const dropInnerRepeats = (lines: readonly JournalLine[]): readonly JournalLine[] => {
  const inner = new Set<JournalLine>()
  const lastTwo = new Map<string, readonly [before: Result | undefined, last: Result]>()
  for (const line of lines) {
    if (line.event !== 'checked') {
      lastTwo.clear()
      continue
    }
    const [before, last] = lastTwo.get(line.lab) ?? []
    if (last !== undefined && isSameResult(before, line) && isSameResult(last, line)) inner.add(last)
    lastTwo.set(line.lab, [last, line])
  }
  return lines.filter((line) => !inner.has(line))
}

/** Reads the events of all workspaces, oldest first, without most repeats. @throws if the progress is lost */
export const readAllLines = async (home: Home): Promise<readonly JournalLine[]> => {
  const stored = await readStored(home.journal)
  const isWhole =
    stored !== undefined && (stored.lines.length > 0 || ![home.journal, getSparePath(home.journal)].some(existsSync))
  const { lines } = isWhole ? stored : await withJournalLock(home, () => readOrMend(home))
  return splitExamResults(upgradeJournal(dropInnerRepeats(await markImported(home, lines))))
}

/** Reads the events that count now, as `selectCurrentLines` defines them. */
export const readJournal = async (home: Home): Promise<readonly JournalLine[]> =>
  selectCurrentLines(await readAllLines(home))

/**
 * Appends events and syncs them to disk. Each line has the hash of the previous line, which reveals edited or removed
 * lines. An event without a time is dated now, and an event without a workspace belongs to the open workspace.
 */
export const appendJournal = (home: Home, ...events: readonly (JournalEvent & { at?: string })[]): Promise<void> =>
  withJournalLock(home, async () => {
    const [{ bytes }, workspace] = await Promise.all([readOrMend(home), readOpenWorkspace(home)])
    const lastLine = bytes.toString('utf8', bytes.lastIndexOf('\n', -2) + 1).slice(0, -1)
    let previous = hashPreviousLine(bytes.length === 0 ? undefined : lastLine)
    let added = ''
    for (const event of events) {
      const line = JSON.stringify({
        at: new Date().toISOString(),
        previous,
        ...event,
        workspace: event.workspace ?? workspace
      })
      added += `${line}\n`
      previous = hashOf(line)
    }
    await guardStateWrite(home.journal, () => extend(home.journal, bytes.length, added))
    // The event is safe by now, so a full disk must not fail the command.
    await updateSpare(getSparePath(home.journal), bytes, added).catch(() => undefined)
  })

/** Writes text behind the first bytes of a file, and syncs the file to disk. */
const extend = async (path: string, keptBytes: number, text: string): Promise<void> => {
  await using file = await open(path, 'a', privateFileMode)
  if ((await file.stat()).size > keptBytes) await file.truncate(keptBytes)
  await file.appendFile(text)
  await file.sync()
}

const updateSpare = async (spare: string, before: Buffer, added: string): Promise<void> => {
  if ((await stat(spare).catch(() => undefined))?.size === before.length) await appendFile(spare, added)
  else await writePrivateFile(spare, Buffer.concat([before, Buffer.from(added)]), { fsync: false })
}
