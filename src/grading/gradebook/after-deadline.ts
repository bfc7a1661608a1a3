// Lateness follows from the time at which work first passed. The instructor also sees when the work was handed in.

import { findDeadline } from '../../course/grading/due.ts'
import type { Part } from '../../course/grading/parts.ts'
import type { Adjustment, SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import type { LabGrade } from '../../progress/score/grade.ts'
import { findAllowance } from './adjustments.ts'
import { type GradedFile, getHandInTime, listResults } from './counted.ts'

/** Reports how long after its deadline each counted result was first handed in. Later files only repeat a result. */
export const reportLateHandIns = (
  student: string,
  files: readonly GradedFile[],
  counted: readonly { readonly part: Omit<Part, 'title'>; readonly lab: LabGrade }[],
  adjustments: readonly Adjustment[]
): readonly SubmissionFinding[] => {
  const extensions = findAllowance(adjustments)?.due
  const delays = counted.flatMap(({ part, lab }) => {
    const due = findDeadline(part, extensions)
    if (due === undefined || part.kind === 'exam' || lab.points === 0) return []
    const first = listResults(files, part.id).findLast((result) => result.lab.points >= lab.points)?.source
    if (first === undefined || first.regraded.isByInstructor) return []
    const minutes = Math.ceil((Date.parse(getHandInTime(first)) - Date.parse(due)) / 60_000)
    return minutes > 0 ? { id: part.id, minutes } : []
  })
  return [...Map.groupBy(delays, ({ minutes }) => minutes)].map(([minutes, same]) => ({
    code: 'after-deadline',
    student,
    labs: same.map(({ id }) => id),
    minutes
  }))
}
