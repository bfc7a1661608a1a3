import { expect, it } from 'vitest'
import type { Course } from '../../src/course/course.ts'
import { en } from '../../src/i18n/en/index.ts'
import type { JournalLine } from '../../src/progress/journal/journal.ts'
import { listTitledParts } from '../../src/progress/score/parts.ts'
import { sumPresentTotal } from '../../src/progress/score/total.ts'
import { withExam } from '../course/with-grading.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

const course = await loadSharedCourse('labs')

const totalOf = (one: Course, journal: readonly JournalLine[] = []) =>
  sumPresentTotal({ course: one, progress: new Map(), journal, briefing: undefined })

it.each<Course>([course, withExam(course, { labs: ['galera'], drills: ['database-errors'] })])(
  'a learner reads the same maximum as the gradebook has',
  (one) => {
    const parts = listTitledParts(one, { locale: 'en', messages: en })
    expect(totalOf(one).possible).toBe(parts.reduce((sum, { points }) => sum + points, 0))
  }
)

it('the total has the run of a drill that counts, not the one for practice', () => {
  const runOf = (run: string, score: number) => [
    { event: 'drill-begun', run, drill: 'database-errors', isPractice: false },
    { event: 'drill-ended', run, score }
  ]
  const journal = [...runOf('a', 100), ...runOf('b', 65)] as JournalLine[]
  expect(totalOf(course, journal).credit).toBe(6.5)
})
