import { expect, it } from 'vitest'
import { formatFeedback } from '../../src/cli/commands/class/feedback.ts'
import type { GradeDocument } from '../../src/grading/report/document.ts'
import { en } from '../../src/i18n/en/index.ts'
import type { LabProgress } from '../../src/progress/score/progress.ts'

const item = (title: string, outcome: string, credit: number) => ({
  id: `ntp.${title}`,
  kind: 'question',
  title,
  outcome,
  credit,
  points: credit,
  possible: 1,
  reductions: []
})
const items = [item('known', 'right', 1), item('mistaken', 'wrong', 0), item('skipped', 'unanswered', 0)]
const sum = { credit: 1, points: 1, possible: 3 }
const document = { ...sum, labs: [{ ...sum, id: 'ntp', title: 'Time', hints: {}, solved: [], items }] }

const feedbackWith = (pointsNow: number): string =>
  formatFeedback({ messages: en, locale: 'en' }, document as unknown as GradeDocument, {
    progress: new Map([['ntp', { pointsNow } as LabProgress]])
  })

it('the feedback on a desk lists only what has cost points, and counts the rest', () => {
  expect(feedbackWith(1)).toMatch(/mistaken.*1 with full points, 1 not answered\.$/s)
  expect(feedbackWith(1)).not.toMatch(/known|skipped/)
})

it('the feedback says which points count where the desk shows others', () => {
  expect(feedbackWith(0)).toContain('This grade counts. Your desk shows other points (0 for ntp)')
})
