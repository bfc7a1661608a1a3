// This module loads the instructor's exceptions for `gradebook` and `regrade`.

import { callError } from '../../base/errors.ts'
import type { Job } from '../../base/job.ts'
import { listGradedParts } from '../../course/grading/parts.ts'
import type { Messages } from '../../i18n/messages.ts'
import type { Adjustment } from '../../i18n/subjects/submission-finding.ts'
import { findTopWeight } from '../finding.ts'
import { packResult } from '../report/packed.ts'
import type { GradingContext } from '../scoring/regrade.ts'
import { findAllowance } from './adjustments.ts'
import { type AdjustmentsFile, parseAdjustments, readAdjustments, requireNoProblems } from './adjustments-file.ts'
import type { ClassRecords, KnownClass } from './class-records.ts'
import { type ComparedSubmission, createStudentKey } from './compare.ts'
import type { Inputs } from './inputs.ts'
import { gradeSubmission } from './intake.ts'
import { toComparable } from './names.ts'
import { createStudentFinder, createStudentGuesser, type Enrolled, type FindStudent } from './roster.ts'

export interface Exceptions extends Pick<AdjustmentsFile, 'decisions' | 'edits' | 'lines' | 'guessed'> {
  readonly path: string
  readonly adjustments: readonly Adjustment[]
  readonly ownClass: KnownClass | undefined
  /** The students come from the roster, or else from the class in this home. */
  readonly students: readonly Enrolled[] | undefined
  readonly find: FindStudent
  /** Returns the adjustments of the student that a submission names. */
  readonly of: (student: string) => readonly Adjustment[]
  /** Matches the same entries with the learners of a class. A pipe could not be read a second time. */
  readonly withClass: (ownClass: KnownClass | undefined) => Exceptions
}

/** Reads the named file, or else the file of this home's class. */
export const loadExceptions = async (
  { grading, classes, job }: { readonly grading: GradingContext; readonly classes: ClassRecords; readonly job: Job },
  named: string | undefined,
  roster: readonly Enrolled[] | undefined
): Promise<Exceptions> => {
  const path = named ?? classes.adjustmentsFile
  const rules = { parts: listGradedParts(grading.course), timeZone: grading.course.file.grading?.timeZone }
  const file =
    path === undefined
      ? parseAdjustments('', '', rules)
      : requireNoProblems(await readAdjustments(path, rules, job.signal))
  return matchStudents(path ?? '', file, roster, await classes.findPresent())
}

const matchStudents = (
  path: string,
  file: AdjustmentsFile,
  roster: readonly Enrolled[] | undefined,
  ownClass: KnownClass | undefined
): Exceptions => {
  const { adjustments: written, decisions, edits, lines, guessed } = file
  const students = roster ?? (ownClass?.learners.length ? ownClass.learners : undefined)
  const [find, inClass] = [createStudentFinder(students ?? []), createStudentFinder(ownClass?.learners ?? [])]
  const adjustments = written.map((entry) => ({ ...entry, student: inClass(entry.student)?.student ?? entry.student }))
  const keyOf = (student: string): string => toComparable(find(student)?.student ?? student)
  const byStudent = Map.groupBy(adjustments, ({ student }) => keyOf(student))
  return {
    path,
    adjustments,
    decisions,
    edits,
    lines,
    guessed,
    ownClass,
    students,
    find,
    of: (student) => byStudent.get(keyOf(student)) ?? [],
    withClass: (other) => matchStudents(path, file, roster, other)
  }
}

/**
 * Describes the entries that have no effect, such as the entries of a learner who has left.
 * @throws call error `adjustment-student` for an id that differs from a known id only by zeros or signs
 */
export const describeUnused = (
  judged: readonly ComparedSubmission[],
  { path, lines, ownClass, students = [], find }: Exceptions,
  { homework: words }: Messages
): readonly string[] => {
  const submitters = new Set(judged.flatMap((file) => (file.kind === 'graded' ? createStudentKey(find)(file) : [])))
  const [inClass, findLikely] = [createStudentFinder(ownClass?.learners ?? []), createStudentGuesser(students)]
  const notes = [...lines].flatMap(([entry, line]) => {
    if ('action' in entry) return []
    if ('verdict' in entry) {
      const file = judged.find(({ fileId }) => fileId === entry.fileId)
      if (file === undefined) return words.unusedDecision({ path, line })
      return findTopWeight(file.findings) === 'refused' ? words.cannotAccept({ path, line }) : []
    }
    const { student } = entry
    if (find(student) || inClass(student) || submitters.has(toComparable(student))) return []
    const likely = findLikely(student)
    if (likely !== undefined) throw callError('adjustment-student', { path, line, student, likely })
    return words.unusedException({ path, line, student })
  })
  return [...new Set(notes)]
}

/**
 * Grades the files of students with exceptions again. A thread has graded each file already, so no file hangs.
 * The findings stay, because the claims in a file follow the rules of the course.
 */
export const applyAllowances = async (
  judged: readonly ComparedSubmission[],
  exceptions: Pick<Exceptions, 'of' | 'edits'>,
  grading: GradingContext,
  { read }: Inputs
): Promise<readonly ComparedSubmission[]> => {
  const gradeAgain = async (submission: ComparedSubmission): Promise<ComparedSubmission> => {
    if (submission.kind !== 'graded') return submission
    const { file, regraded, document } = submission
    const allowance = findAllowance(exceptions.of(regraded.student))
    if (allowance === undefined) return submission
    const again = packResult(
      await gradeSubmission(file, { ...grading, allowance, edits: exceptions.edits }, await read(file)),
      grading,
      document === undefined
    )
    return again.kind === 'graded'
      ? { ...submission, ...again, regraded: { ...regraded, grade: again.regraded.grade } }
      : submission
  }
  // The files are graded one at a time, because a whole class may have an extension.
  const results: ComparedSubmission[] = []
  for (const submission of judged) results.push(await gradeAgain(submission))
  return results
}
