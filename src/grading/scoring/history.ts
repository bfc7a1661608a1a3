// This module finds the events of a journal that a learner cannot take back, and compares them between submissions.

import { deflateRawSync, inflateRawSync } from 'node:zlib'
import type { FinalEvent } from '../../i18n/subjects/submission-finding.ts'
import type { JournalLine } from '../../progress/journal/journal.ts'

interface Entry extends FinalEvent {
  readonly at: string
  /** The number distinguishes the hints of a task, and the runs of a drill. */
  readonly number?: number
  readonly value?: string
  readonly right?: boolean
}

const identifyEntry = ({ kind, lab, name, number }: Entry): string => JSON.stringify([kind, lab, name, number])

/** The second run of a drill counts. Later runs are practice, and so is a false alarm. */
const decidingRuns = 2

/**
 * Packs the first occurrence of each event. The result is compressed, because a gradebook keeps thousands of histories
 * and compares only a few at a time.
 * @param journal has the lines of the homework
 */
export const packHistory = (journal: readonly JournalLine[]): string => {
  const entries = new Map<string, Entry>()
  const runs = new Map<string, number>()
  const falseAlarms = journal.flatMap((line) => ('isFalseAlarm' in line ? line.run : []))
  const add = (entry: Entry): void => {
    if (!entries.has(identifyEntry(entry))) entries.set(identifyEntry(entry), entry)
  }
  for (const line of journal) {
    const { at } = line
    if (line.event === 'hint') add({ at, kind: 'hint', lab: line.lab, name: line.task, number: line.rung })
    if (line.event === 'answered')
      add({ at, kind: 'answer', lab: line.lab, name: line.question, value: line.answer, right: line.right })
    if (line.event === 'exam-begun') add({ at, kind: 'exam', lab: line.exam, name: '', value: at })
    if (line.event === 'drill-begun' && !line.isPractice && !falseAlarms.includes(line.run)) {
      const number = (runs.get(line.drill) ?? 0) + 1
      runs.set(line.drill, number)
      if (number <= decidingRuns) add({ at, kind: 'drill', lab: line.drill, name: line.drill, number, value: line.run })
    }
  }
  return deflateRawSync(JSON.stringify([...entries.values()])).toString('base64')
}

export interface History {
  readonly handedInAt: string
  readonly entries: ReadonlyMap<string, Entry>
}

export const unpackHistory = (packed: string, handedInAt: string): History => {
  const entries: readonly Entry[] = JSON.parse(inflateRawSync(Buffer.from(packed, 'base64')).toString())
  return { handedInAt, entries: new Map(entries.map((entry) => [identifyEntry(entry), entry])) }
}

/** Finds the events of `other` that `own` has taken back: help that `own` lacks, or an attempt that it repeats. */
export const findTakenBackEvents = (own: History, other: History): readonly FinalEvent[] => {
  const isBefore = (first: string, second: string): boolean => Date.parse(first) < Date.parse(second)
  const takenBack = [...other.entries.values()].filter((theirs) => {
    const ours = own.entries.get(identifyEntry(theirs))
    if (ours === undefined) return theirs.value === undefined && isBefore(theirs.at, own.handedInAt)
    // With another seed, the right answer to a question may be another number.
    if (ours.value === theirs.value || (ours.right && theirs.right)) return false
    return isBefore(theirs.at, ours.at) || !isBefore(own.handedInAt, other.handedInAt)
  })
  return [...new Map(takenBack.map(({ kind, lab, name }) => [`${kind} ${lab} ${name}`, { kind, lab, name }])).values()]
}
