import { hashPreviousLine } from '../../../src/progress/journal/journal.ts'
import type { JournalEvent } from '../../../src/progress/journal/journal-line.ts'

/** A journal with further events, each at a minute of one day. */
export const extend = (journal: string, ...events: readonly (readonly [number, JournalEvent])[]): string =>
  events.reduce((text, [minute, event]) => {
    const at = new Date(Date.UTC(2026, 0, 1, 0, minute)).toISOString()
    return `${text}${JSON.stringify({ at, previous: hashPreviousLine(text.split('\n').at(-2)), ...event })}\n`
  }, journal)

export const answer = (given: string): JournalEvent => ({
  event: 'answered',
  lab: 'ntp',
  question: 'q',
  answer: given,
  right: given === 'a'
})

export const hint: JournalEvent = { event: 'hint', lab: 'ntp', task: 'install', rung: 1 }
export const solved: JournalEvent = { event: 'solved', lab: 'ntp', task: 'install' }
export const examBegun: JournalEvent = { event: 'exam-begun', exam: 'final' }
export const examEnded: JournalEvent = { event: 'exam-ended', exam: 'final' }

export const start = extend('', [0, { event: 'opened', lab: 'ntp' }])
