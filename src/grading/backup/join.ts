// This module joins one learner's journals from two computers. No line is dropped, so nothing can be taken back.

import { isFullRun, listRuns, type Run } from '../../progress/drills/runs.ts'
import { findExamOfLine, listHomeworkLines } from '../../progress/journal/attempts.ts'
import { hashPreviousLine, parseJournal } from '../../progress/journal/journal.ts'
import { identifyLine, type JournalLine } from '../../progress/journal/journal-line.ts'
import { upgradeJournal } from '../../progress/journal/upgrade-journal.ts'

export interface Entry {
  readonly text: string
  readonly line: JournalLine
  readonly id: string
  /** The line lacks the hash of the previous line. A join must not hide that the journal was edited. */
  readonly isBroken: boolean
}

/** Leaves out lines that cannot be read, so that an import can repair a damaged journal. */
export const readEntries = (journal = ''): readonly Entry[] => {
  let isAfterDamage = false
  const read = journal.split('\n').flatMap((text, index, all) => {
    try {
      const { lines } = parseJournal(text)
      const isBroken = !isAfterDamage && lines[0]?.previous !== hashPreviousLine(all[index - 1])
      isAfterDamage = text === ''
      return lines.map((line) => ({ text, line, isBroken }))
    } catch {
      isAfterDamage = true
      return []
    }
  })
  const lines = upgradeJournal(read.map(({ line }) => line))
  return read.map((entry, index) => {
    const line = lines[index] ?? entry.line
    // A join moves lines, but the upgrade of old lines depends on their places. So they get today's form first.
    return { ...entry, line, text: line === entry.line ? entry.text : JSON.stringify(line), id: identifyLine(line) }
  })
}

export const listEntryLines = (entries: readonly Entry[]): readonly JournalLine[] => entries.map(({ line }) => line)

/** Returns the entries of the first journal that the second journal lacks. */
export const subtractEntries = (entries: readonly Entry[], others: readonly Entry[]): readonly Entry[] => {
  const known = new Set(others.map(({ id }) => id))
  return entries.filter(({ id }) => !known.has(id))
}

const timeOf = ({ line }: Entry): number => Date.parse(line.at)

/** Merges by time. Each side keeps its own order, even if its clock has jumped. */
const interleave = (first: readonly Entry[], second: readonly Entry[]): readonly Entry[] => {
  const rest = [...second]
  const merged = first.flatMap((entry) => {
    const later = rest.findIndex((other) => timeOf(other) >= timeOf(entry))
    return [...rest.splice(0, later === -1 ? rest.length : later), entry]
  })
  return [...merged, ...rest]
}

/**
 * The number of a run decides its cause, so only one side's runs of a drill can keep their numbers. The side wins that
 * first ended its second run, which is the run that counts, or else its first run.
 * @returns the runs of the other side, which become practice
 */
const findSurplusRuns = (sides: readonly (readonly Entry[])[]): ReadonlySet<string> => {
  const runs = sides.map((entries) =>
    listRuns(listHomeworkLines(listEntryLines(entries))).filter(({ attempt }) => attempt !== undefined)
  )
  const endOf = (own: readonly Run[], index: number): number =>
    own.filter(isFullRun).flatMap(({ ended }) => (ended ? Date.parse(ended.at) : []))[index] ?? Number.MAX_SAFE_INTEGER
  const surplus = [...new Set(runs.flat().map(({ drill }) => drill))].flatMap((drill) => {
    const [kept = [], other = []] = runs
      .map((side) => side.filter((run) => run.drill === drill))
      .sort((a, b) => endOf(a, 1) - endOf(b, 1) || endOf(a, 0) - endOf(b, 0) || b.length - a.length)
    return other.filter(({ run }) => !kept.some((one) => one.run === run))
  })
  return new Set(surplus.map(({ run }) => run))
}

/** @returns the text of a journal with the lines of both, or an exam that has different work in each */
export const joinJournals = (
  here: readonly Entry[],
  there: readonly Entry[]
): string | { readonly examInBoth: string } => {
  const [onlyHere, onlyThere] = [new Set(subtractEntries(here, there)), new Set(subtractEntries(there, here))]
  const listExamsIn = (entries: ReadonlySet<Entry>): ReadonlySet<string> =>
    new Set([...entries].flatMap(({ line }) => findExamOfLine(line) ?? []))
  const [examInBoth] = listExamsIn(onlyHere).intersection(listExamsIn(onlyThere))
  if (examInBoth !== undefined) return { examInBoth }
  const entries = onlyThere.size === 0 && onlyHere.size > 0 ? here : interleave(there, [...onlyHere])
  const surplus = findSurplusRuns([there, here])
  const written: string[] = []
  for (const { text, line, isBroken } of entries) {
    const practice = line.event === 'drill-begun' && surplus.has(line.run) && { isPractice: true }
    const previous = isBroken ? line.previous : hashPreviousLine(written.at(-1))
    // The text keeps the order of the keys, and also the keys of newer versions.
    written.push(JSON.stringify({ ...JSON.parse(text), previous, ...practice }))
  }
  return written.map((text) => `${text}\n`).join('')
}
