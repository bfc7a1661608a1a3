// Up to version 0.13.0, an open-book exam was done and handed in as homework, with the learner's own values.

import { isAtLeast } from '../../base/version.ts'
import { alwaysOpen } from '../../course/grading/open-book.ts'
import { type Work, withoutOutput } from './works.ts'

/** Moves the labs and drills of an old file from the homework to the exam that `upgradeCourse` has made. */
export const upgradeOpenBookWork = (works: readonly [Work, ...Work[]]): readonly Work[] => {
  const [homework, work] = works
  const exam = work?.course.exam
  const { submission, journal } = homework
  if (!work || exam?.opens !== alwaysOpen.opens || isAtLeast(submission.quorate, '0.14.0')) return works
  const labs = submission.labs.filter((id) => exam.labs.includes(id) || id === 'drills')
  if (labs.length === 0) return works
  // The clock began with the first lab or drill of the exam.
  const first = journal.find(
    (line) => ('lab' in line && exam.labs.includes(line.lab)) || ('drill' in line && exam.drills?.includes(line.drill))
  )
  const begun = { event: 'exam-begun', exam: exam.id, at: first?.at ?? submission.createdAt, previous: '' } as const
  const ofOthers = withoutOutput({
    ...submission,
    labs: submission.labs.filter((id) => !labs.includes(id)),
    experiments: []
  })
  return [
    { ...homework, submission: ofOthers },
    { ...work, submission: { ...submission, labs }, journal: [begun, ...journal], valuesKey: undefined }
  ]
}
