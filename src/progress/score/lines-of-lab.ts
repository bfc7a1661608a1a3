import type { JournalLine } from '../journal/journal-line.ts'

type Journal = readonly JournalLine[]

/** This cache exists because each lab's points need its lines several times, and a journal may have thousands. */
const grouped = new WeakMap<Journal, ReadonlyMap<string | undefined, Journal>>()

export const listLinesOfLab = (journal: Journal, lab: string): Journal => {
  const byLab = grouped.getOrInsertComputed(journal, () =>
    Map.groupBy(journal, (line) => ('lab' in line ? line.lab : undefined))
  )
  return byLab.get(lab) ?? []
}
