import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import { findUpload } from '../platforms/uploads.ts'
import { type Fingerprints, noJournal } from '../scoring/regrade.ts'
import { getHandInTime } from './counted.ts'
import type { SubmissionResult } from './intake.ts'
import { toComparable } from './names.ts'
import { compareOwnFiles } from './own-files.ts'
import type { FindStudent } from './roster.ts'

type GradedSubmission = Extract<SubmissionResult, { readonly kind: 'graded' }>

/** A compared submission also has the findings that show only beside the other submissions. */
export type ComparedSubmission = SubmissionResult & { readonly findings: readonly SubmissionFinding[] }

/** Returns the student that a submission names, in a form that can be compared. */
export type StudentOf = (submission: GradedSubmission) => string

/** @param find finds a student of the roster, who may have given a number, a user name or an address */
export const createStudentKey =
  (find: FindStudent = () => undefined): StudentOf =>
  ({ regraded: { student } }) =>
    toComparable(find(student)?.student ?? student)

/** Finds shared work, and decides which of a student's several submissions counts. */
export const compareSubmissions = (
  all: readonly SubmissionResult[],
  find?: FindStudent
): readonly ComparedSubmission[] => {
  const graded = all.filter((one): one is GradedSubmission => one.kind === 'graded')
  const by = createStudentKey(find)
  const shared = sharedWork(graded, by)
  const ofStudent = new Map([...Map.groupBy(graded, by).values()].flatMap(compareOwnFiles))
  return all.map((one) => ({
    ...one,
    findings:
      one.kind === 'refused'
        ? [one.finding]
        : [
            ...one.regraded.findings,
            ...aboutUpload(one),
            ...(shared.get(one.file) ?? []),
            ...(ofStudent.get(one.file) ?? [])
          ]
  }))
}

const aboutUpload = (submission: GradedSubmission): readonly SubmissionFinding[] =>
  findUpload(submission.file)?.isLate ? [{ code: 'late-upload', at: getHandInTime(submission) }] : []

const fingerprintsOf = ({
  key,
  lab,
  earlierLabs = [],
  seed,
  machines,
  journal
}: Fingerprints): readonly (readonly [Shared, string])[] => [
  ['key', key],
  ...[...new Set([lab, ...earlierLabs])].map((id) => ['lab', id] as const),
  ['seed', seed],
  ...machines.map((machine) => ['machine', machine] as const),
  ...(journal === noJournal ? [] : [['journal', journal] as const])
]

type Shared = Extract<SubmissionFinding, { code: 'shared' }>['what']

/** A finding names at most this many other files, because a whole class may have the instructor's seed. */
const maxNamedStudents = 10

/** Finds the fingerprints that submissions of different students share. The key of the result is the file. */
const sharedWork = (
  graded: readonly GradedSubmission[],
  studentOf: StudentOf
): ReadonlyMap<string, readonly SubmissionFinding[]> => {
  const marked = graded.flatMap((one) =>
    fingerprintsOf(one.regraded.fingerprints).map(([what, value]) => ({
      what,
      mark: `${what} ${value}`,
      file: one.file,
      student: studentOf(one)
    }))
  )
  const found = new Map<string, Map<Shared, Set<string>>>()
  for (const alike of Map.groupBy(marked, ({ mark }) => mark).values()) {
    const byStudent = Map.groupBy(alike, ({ student }) => student)
    if (byStudent.size < 2) continue
    for (const { what, file, student } of alike) {
      const others = found.getOrInsert(file, new Map()).getOrInsert(what, new Set())
      for (const other of alike) {
        if (others.size > maxNamedStudents) break
        if (other.student !== student) others.add(other.file)
      }
    }
  }
  return new Map(
    [...found].map(([file, own]) => [
      file,
      [...own].map(([what, others]): SubmissionFinding => {
        const files = [...others].sort()
        return {
          code: 'shared',
          what,
          with: files.slice(0, maxNamedStudents),
          ...(files.length > maxNamedStudents ? { more: true } : {})
        }
      })
    ])
  )
}
