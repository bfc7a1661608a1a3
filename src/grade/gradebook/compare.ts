import type { SubmissionFinding } from '../finding.ts'
import { findUpload } from '../platforms/uploads.ts'
import { type Fingerprints, noJournal } from '../scoring/regrade.ts'
import { getHandInTime } from './counted.ts'
import type { SubmissionResult } from './intake.ts'
import { comparable } from './names.ts'
import { compareOwnFiles } from './own-files.ts'
import type { FindStudent } from './roster.ts'

type GradedSubmission = Extract<SubmissionResult, { readonly kind: 'graded' }>

/** A submission with all findings, also those that show only beside the others. */
export type ComparedSubmission = SubmissionResult & { readonly findings: readonly SubmissionFinding[] }

/** Gives the student that a submission names, in a form to compare. */
export type StudentOf = (submission: GradedSubmission) => string

/** @param find the students of the roster, who may have named themselves by number, user name or address */
export const createStudentKey =
  (find: FindStudent = () => undefined): StudentOf =>
  ({ regraded: { student } }) =>
    comparable(find(student)?.student ?? student)

/** Compares submissions with each other: finds shared work, and which of several by one student counts. */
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

/** Most other files that a finding names. All files of a class may have the seed that the instructor gave. */
const maxNamedStudents = 10

/** Findings about fingerprints that submissions of different students share, by file. */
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
