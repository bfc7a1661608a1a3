// This module reports doubts about the saved state of an exam.

import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import { findAttempts, hasOtherControllers } from '../../progress/journal/attempts.ts'
import type { JournalLine } from '../../progress/journal/journal-line.ts'
import { findExamDoubt } from '../../progress/score/reductions.ts'

export const reportExamDoubts = (journal: readonly JournalLine[], exam: string): readonly SubmissionFinding[] => {
  const doubt = findExamDoubt(findAttempts(journal).get(exam) ?? {})
  return [
    ...(hasOtherControllers(journal, exam) ? [{ code: 'other-controllers', exam } as const] : []),
    ...(doubt ? [{ code: 'exam-end', exam, ...doubt } as const] : [])
  ]
}
