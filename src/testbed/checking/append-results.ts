import { appendJournal } from '../../progress/journal/journal.ts'
import type { JournalEvent } from '../../progress/journal/journal-line.ts'
import { listSolvedTasks } from '../../progress/score/solved.ts'
import type { Home } from '../../progress/store/home.ts'
import type { Study } from '../../progress/study/build-study.ts'
import { readOpenTimeline } from '../../progress/study/study.ts'

/**
 * Adds to a result the solved tasks of its state. A reader could not work these tasks out, because after an import, a
 * submitted journal has the rollbacks of several computers.
 */
export const addSolvedTasks = (event: JournalEvent, state: Pick<Study, 'journal' | 'timeline'>): JournalEvent => {
  if (event.event !== 'checked') return event
  const solved = listSolvedTasks(state, event.lab)
  return solved.length === 0 ? event : { ...event, solved: [...solved] }
}

/** Adds results about the present state of the controllers to the journal. */
export const appendResults = async (home: Home, ...events: readonly JournalEvent[]): Promise<void> => {
  if (events.length === 0) return
  const { lines: journal, timeline } = await readOpenTimeline(home)
  await appendJournal(home, ...events.map((event) => addSolvedTasks(event, { journal, timeline })))
}
