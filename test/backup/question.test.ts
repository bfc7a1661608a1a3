import { expect, it } from 'vitest'
import { planImport } from '../../src/backup/plan.ts'
import { describeImport } from '../../src/backup/question.ts'
import { loadCourse } from '../../src/course/loader.ts'
import { en } from '../../src/i18n/en/index.ts'
import { extend, start } from './journals.ts'

it('an import does not promise the points that need work on the controllers', async () => {
  const checked = {
    event: 'checked',
    lab: 'ntp',
    outcome: 'fail',
    points: 0,
    possible: 0,
    checks: { source: 'pass' }
  } as const
  const files = {
    'learner.json': JSON.stringify({ version: 1, seed: 'own' }),
    'journal.jsonl': extend(start, [1, checked])
  }
  const text = describeImport(await loadCourse('labs'), planImport({}, files), en).join('\n')
  expect(text).toMatch(/ntp: 0 on this computer, [1-9]\d* with the file\n.*only while the controllers have that work/)
})
