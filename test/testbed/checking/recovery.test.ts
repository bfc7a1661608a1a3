import { expect, it } from 'vitest'
import type { JournalEvent } from '../../../src/progress/journal/journal.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { findRecovery } from '../../../src/testbed/checking/recovery.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

const lab = requireCourseLab(await loadSharedCourse('labs'), 'memcached')
const checks = { running: 'pass', port: 'fail' } as const
const checked: JournalEvent = { event: 'checked', lab: lab.id, outcome: 'fail', points: 1, possible: 2, checks }
const saved: JournalEvent = { event: 'snapshot-saved', name: 'one' }

const findAfter = (seconds: number, ...events: readonly JournalEvent[]) => {
  const journal = events.map((event) => ({ ...event, at: new Date(0).toISOString(), previous: '' }))
  return findRecovery(journal, [lab], 1, seconds * 1000)?.checks.map(({ id }) => id)
}

it('just after a snapshot, only checks that passed before it get time to recover', () => {
  expect(findAfter(5, checked, saved)).toEqual(['running'])
  expect(findAfter(5, checked, { event: 'snapshot-restored', name: 'untouched' }, saved)).toEqual([])
  expect(findAfter(25, checked, saved)).toBeUndefined()
})
