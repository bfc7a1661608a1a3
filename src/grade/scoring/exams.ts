// This module reports doubts about the saved state of an exam.

import { findAttempts, hasOtherControllers } from '../../lab/store/attempts.ts'
import type { JournalLine } from '../../lab/store/journal-line.ts'
import { findExamDoubt } from '../../score/reductions.ts'
import type { SubmissionFinding } from '../finding.ts'

/** @param formerId is the id of the exam in the journal, if the course has renamed the exam since */
export const reportExamDoubts = (
  journal: readonly JournalLine[],
  exam: string,
  formerId = exam
): readonly SubmissionFinding[] => {
  const doubt = findExamDoubt(findAttempts(journal).get(formerId) ?? {})
  return [
    ...(hasOtherControllers(journal, formerId) ? [{ code: 'other-controllers', exam } as const] : []),
    ...(doubt ? [{ code: 'exam-end', exam, ...doubt } as const] : [])
  ]
}
