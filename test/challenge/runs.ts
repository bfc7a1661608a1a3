import { mkdirSync } from 'node:fs'
import type { ChallengeKind, HelpKind } from '../../src/course/challenge/kinds.ts'
import type { Home } from '../../src/lab/store/home.ts'
import { appendJournal, type JournalEvent } from '../../src/lab/store/journal.ts'
import { newRecord, writeRecord } from '../../src/lab/store/record.ts'

export const begun = (id: string, lab: string, kind: ChallengeKind, mistakes: string[] = []): JournalEvent => ({
  event: 'exam-begun',
  exam: id,
  challenge: { lab, kind, mistakes }
})

export const help = (kind: HelpKind): JournalEvent => ({ event: 'challenge-help', kind })

export const passed: JournalEvent = { event: 'challenge-passed' }

/** The lines of a run that has ended. */
export const wholeRun = (id: string, lab: string, kind: ChallengeKind, ...events: JournalEvent[]): JournalEvent[] => [
  begun(id, lab, kind),
  ...events,
  { event: 'exam-ended', exam: id }
]

/** The files of a home after the start of a challenge, for commands that reach no controller. */
export const enterChallenge = async (home: Home, lab: string, kind: ChallengeKind, mistakes: string[] = []) => {
  mkdirSync(home.folder, { recursive: true })
  await writeRecord(home, { ...newRecord('lxd', '10.77'), homework: [] })
  await appendJournal(home, begun('challenge-1', lab, kind, mistakes))
}
