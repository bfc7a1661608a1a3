import { expect, it } from 'vitest'
import { journalWarning } from '../../src/grade/hand-in/hand-in.ts'
import { maxJournalLength, submissionSchema } from '../../src/grade/submission/submission.ts'
import { en } from '../../src/i18n/en/index.ts'

it('a learner is warned of a long journal before it is refused, and told when it will be', () => {
  const journalOf = (share: number): string => 'x'.repeat(maxJournalLength * share)
  expect(journalWarning(journalOf(0.5), en)).toBeUndefined()
  expect(journalWarning(journalOf(0.9), en)).toContain('90%')
  const tooLong = `${journalOf(1)}x`
  expect(submissionSchema.shape.journal.safeParse(tooLong).success).toBe(false)
  expect(journalWarning(tooLong, en)).toBe(en.grade.submit.journalTooLong)
})
