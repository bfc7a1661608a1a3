import { findNearest } from '../../base/text/nearest.ts'
import type { ProblemDetail, Referent, SourceLocation } from '../../i18n/subjects/course-problem.ts'

export type ReportProblem = (place: SourceLocation, detail: ProblemDetail) => void

/** Describes an unknown name, and suggests the most similar known name. */
export const describeUnknown = (of: Referent, id: string, known: readonly string[]): ProblemDetail => {
  const near = findNearest(id, known)
  if (near !== undefined) return { code: 'unknown', of, id, nearest: near }
  return { code: 'unknown', of, id, ...(of === 'variable' && { known }) }
}
