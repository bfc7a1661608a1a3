// `regrade` shows each file by itself, with the same remarks and exceptions as a gradebook.

import type { Messages } from '../../i18n/messages.ts'
import { type GradeDocument, joinDocumentGroups } from '../report/document.ts'
import { unpackDocument } from '../report/packed.ts'
import type { GradingContext } from '../scoring/grading-context.ts'
import { adjustGrade, remarkOnAdjustments } from './adjustments.ts'
import { type ComparedSubmission, createStudentKey } from './compare.ts'
import { findCountedResult } from './counted.ts'
import { applyAllowances, type Exceptions } from './exceptions.ts'
import { weighFindings } from './held-back.ts'
import type { Inputs } from './inputs.ts'
import { gradeFiles, type Marking } from './marking.ts'

/** Gives each file the remarks that a gradebook would show. */
const withExceptions = (
  all: readonly ComparedSubmission[],
  exceptions: Exceptions,
  grading: GradingContext
): readonly ComparedSubmission[] => {
  const keyOf = createStudentKey(exceptions.find)
  const byStudent = Map.groupBy(
    all.filter((submission) => submission.kind === 'graded'),
    keyOf
  )
  return all.map((submission) => {
    if (submission.kind === 'refused') return submission
    const { regraded } = submission
    const own = exceptions.of(regraded.student)
    const files = byStudent.get(keyOf(submission)) ?? []
    const rules = grading.course.file.grading
    const findings = [
      ...weighFindings({ ...rules, files, labs: regraded.handedIn, adjustments: own }, submission),
      ...regraded.handedIn.flatMap((lab) => findCountedResult(files, lab, rules?.counts)?.findings ?? []),
      ...remarkOnAdjustments(own, regraded.grade.labs)
    ]
    return { ...submission, findings }
  })
}

/** Grades the files with the reasons of their failed checks. */
export const gradeEachFile = async (
  marking: Marking,
  inputs: Inputs,
  exceptions: Exceptions
): Promise<readonly ComparedSubmission[]> => {
  const { grading } = marking
  const files = await gradeFiles(marking, inputs, exceptions, false)
  return withExceptions(await applyAllowances(files, exceptions, grading, inputs), exceptions, grading)
}

/** Builds the grade of a file with the instructor's exceptions, for all labs of the course or the labs of the file. */
export const buildAdjustedDocument = (
  submission: ComparedSubmission,
  exceptions: Exceptions,
  scope: 'course' | 'handed-in',
  messages: Messages
): GradeDocument | undefined => {
  if (submission.kind === 'refused' || submission.document === undefined) return undefined
  const { student, handedIn } = submission.regraded
  const document = unpackDocument(submission.document)
  const labs = document.labs.filter(({ id }) => scope === 'course' || handedIn.includes(id))
  return joinDocumentGroups({ ...document, student, ...adjustGrade(labs, exceptions.of(student)) }, messages)
}
