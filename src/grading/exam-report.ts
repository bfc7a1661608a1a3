import type { CheckReport } from '../checks/judge/outcome.ts'
import { reportLabs, sumUp } from '../checks/judge/report.ts'
import { addExamToId } from '../course/grading/exam-ids.ts'

/** An exam is one part of a grade. So the check results of its labs are put together, under the id of the exam. */
export const foldExamReport = (exam: string, { labs, durationMs }: CheckReport): CheckReport => {
  const checks = labs.flatMap((lab) =>
    lab.checks.map((check) => ({
      ...check,
      id: addExamToId(exam, check.id),
      task: `${lab.id}-${check.task}`,
      ...(check.blockedBy && { blockedBy: addExamToId(exam, check.blockedBy) })
    }))
  )
  const remarks = labs.flatMap((lab) => lab.remarks ?? [])
  const folded = { id: exam, ...sumUp(checks), checks, ...(remarks.length > 0 && { remarks }) }
  return reportLabs(labs.length === 0 ? [] : [folded], durationMs)
}
