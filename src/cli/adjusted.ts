import { callError } from '../errors.ts'
import { allowanceOf } from '../grade/adjustments.ts'
import { type ComparedSubmission, studentOf } from '../grade/compare.ts'
import type { Adjustment } from '../grade/finding.ts'
import { gradeSubmission } from '../grade/intake.ts'
import { comparable } from '../grade/names.ts'
import type { GradingContext } from '../grade/regrade.ts'
import type { FindStudent } from '../grade/roster.ts'

/**
 * Grades the files of students with another deadline or the like once more. A thread has graded each of them already, so none
 * hangs. Their findings stay, because a file's own claims are by the rules of the course.
 * @param path of the adjustments
 * @param isKnown finds the learners of a class, who need not have a file here
 * @throws call error `adjustment-student`: a mistyped id would silently lose an extension
 */
export const withAllowances = async (
  judged: readonly ComparedSubmission[],
  {
    path,
    adjustments,
    isKnown
  }: { readonly path: string; readonly adjustments: readonly Adjustment[]; readonly isKnown?: FindStudent },
  grading: GradingContext,
  find: FindStudent | undefined
): Promise<readonly ComparedSubmission[]> => {
  const keyOf = studentOf(find)
  const submitters = new Set(judged.flatMap((one) => (one.kind === 'graded' ? keyOf(one) : [])))
  const unknown = adjustments.find(
    ({ student }) => !find?.(student) && !isKnown?.(student) && !submitters.has(comparable(student))
  )
  if (unknown !== undefined) throw callError('adjustment-student', { path, student: unknown.student })
  const byStudent = Map.groupBy(adjustments, ({ student }) => comparable(find?.(student)?.student ?? student))
  return Promise.all(
    judged.map(async (one) => {
      const allowance = one.kind === 'graded' && allowanceOf(byStudent.get(keyOf(one)) ?? [])
      if (one.kind !== 'graded' || !allowance) return one
      const again = await gradeSubmission(one.file, { ...grading, allowance })
      return again.kind === 'graded' ? { ...one, regraded: { ...one.regraded, grade: again.regraded.grade } } : one
    })
  )
}
