import type { JournalLine } from '../lab/store/journal-line.ts'

type Journal = readonly JournalLine[]

/** The points of each lab ask for its lines several times, and a journal may have thousands of lines. */
const grouped = new WeakMap<Journal, ReadonlyMap<string | undefined, Journal>>()

/** The lines of a journal that name a lab. */
export const listLinesOfLab = (journal: Journal, lab: string): Journal => {
  const byLab = grouped.get(journal) ?? Map.groupBy(journal, (line) => ('lab' in line ? line.lab : undefined))
  grouped.set(journal, byLab)
  return byLab.get(lab) ?? []
}
