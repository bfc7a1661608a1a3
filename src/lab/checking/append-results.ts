import { listSolvedTasks } from '../../score/solved.ts'
import { buildTimeline } from '../snapshots/timeline.ts'
import type { Home } from '../store/home.ts'
import { appendJournal, readJournal } from '../store/journal.ts'
import type { JournalEvent } from '../store/journal-line.ts'
import { readRecord } from '../store/record.ts'

/**
 * Journals results, each with the solved tasks of the present state. A reader could not work these out: after an import, a
 * submitted journal has the rollbacks of several computers.
 */
export const appendResults = async (home: Home, ...events: readonly JournalEvent[]): Promise<void> => {
  const [journal, record] = await Promise.all([readJournal(home), readRecord(home)])
  const timeline = buildTimeline(record ?? { snapshots: [] }, journal)
  const withSolved = (event: JournalEvent): JournalEvent => {
    if (event.event !== 'checked') return event
    const solved = listSolvedTasks({ journal, timeline }, event.lab)
    return solved.length === 0 ? event : { ...event, solved: [...solved] }
  }
  await appendJournal(home, ...events.map(withSolved))
}
