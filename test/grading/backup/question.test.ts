import { expect, it } from 'vitest'
import { loadCourse } from '../../../src/course/load/loader.ts'
import { planImport } from '../../../src/grading/backup/plan.ts'
import { describeImport } from '../../../src/grading/backup/question.ts'
import { en } from '../../../src/i18n/en/index.ts'
import type { JournalEvent } from '../../../src/progress/journal/journal-line.ts'
import { extend, start } from './journals.ts'

const course = await loadCourse('test/fixtures/courses/edited')

const describeWork = (checks: Extract<JournalEvent, { event: 'checked' }>['checks']): string => {
  const journal = extend(
    start,
    [1, { event: 'checked', lab: 'locks', outcome: 'fail', points: 0, possible: 0, checks }],
    [2, { event: 'answered', lab: 'locks', question: 'spare', answer: '2', right: true }]
  )
  const files = { 'learner.json': JSON.stringify({ version: 1, seed: 'own' }), 'journal.jsonl': journal }
  return describeImport(course, planImport({}, files), undefined, en).join('\n')
}

it('an import promises only the points that appear without work on the controllers', () => {
  expect(describeWork({ installed: 'pass', members: 'pass' })).toContain(
    'locks: 0 now, 2 afterwards; you had reached 5'
  )
})

it('an import says which labs are not rebuilt for free', () => {
  expect(describeWork({ members: 'pass', split: 'fail' })).toMatch(/not rebuilt for free.*: locks\./)
  expect(describeWork({ members: 'pass', split: 'pass' })).not.toContain('not rebuilt')
})
