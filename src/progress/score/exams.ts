// An exam is one part of a grade. So the grades of its labs and drills are put together, under the id of the exam.

import { addExamToId } from '../../course/grading/exam-ids.ts'
import { addSums, type Grade, type LabGrade } from './grade.ts'
import { findLatestTime } from './points.ts'

/** @param grade has the grades of the exam's labs and drills */
export const foldExamGrade = (exam: string, { labs }: Grade): LabGrade => {
  const items = labs.flatMap((lab) =>
    lab.items.map((item) => ({
      ...item,
      id: addExamToId(exam, item.id),
      ...(item.task && { task: `${lab.id}-${item.task}` })
    }))
  )
  const [openedAt] = labs.flatMap((lab) => lab.openedAt ?? []).sort()
  const reachedAt = findLatestTime(labs.map((lab) => lab.reachedAt))
  return {
    id: exam,
    ...addSums(items),
    solved: [],
    hints: {},
    ...(openedAt && { openedAt }),
    ...(reachedAt && { reachedAt }),
    items
  }
}
