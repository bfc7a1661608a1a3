// This module chooses which of a student's results in one lab counts (docs/reference/grading.md and submissions.md).

import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import type { LabGrade } from '../../progress/score/grade.ts'
import type { Regraded } from '../scoring/regrade.ts'

export type Counts = 'newest' | 'best'

export interface GradedFile {
  readonly file: string
  readonly regraded: Pick<
    Regraded,
    | 'student'
    | 'createdAt'
    | 'datedAt'
    | 'isByInstructor'
    | 'handedIn'
    | 'grade'
    | 'findings'
    | 'fingerprints'
    | 'history'
  >
}

/** A result is the grade of one lab in one file. */
interface Result<T extends GradedFile> {
  readonly source: T
  readonly lab: LabGrade
}

export const getSigningKey = ({ regraded }: GradedFile): string => regraded.fingerprints.key

export const getHandInTime = ({ regraded }: GradedFile): string => regraded.datedAt ?? regraded.createdAt

export const sortNewestFirst = <T extends GradedFile>(files: readonly T[]): readonly T[] =>
  files.toSorted(
    (first, second) =>
      getHandInTime(second).localeCompare(getHandInTime(first)) ||
      second.regraded.createdAt.localeCompare(first.regraded.createdAt)
  )

/** Lists the results of a lab, newest first. */
export const listResults = <T extends GradedFile>(files: readonly T[], id: string): readonly Result<T>[] =>
  sortNewestFirst(files)
    .filter(({ regraded }) => regraded.handedIn.includes(id))
    .flatMap((source) => source.regraded.grade.labs.flatMap((lab) => (lab.id === id ? { source, lab } : [])))

/** If results are equal, the newest wins. */
const findBest = <T extends GradedFile>(results: readonly Result<T>[]): Result<T> | undefined =>
  results.toSorted((first, second) => second.lab.credit - first.lab.credit)[0]

/** Lists the competing results. A newer result replaces only results with its key: a new computer may lack work. */
export const listCandidates = <T extends GradedFile>(
  results: readonly Result<T>[],
  counts: Counts | undefined
): readonly Result<T>[] =>
  counts !== 'newest'
    ? results
    : [...Map.groupBy(results, ({ source }) => getSigningKey(source)).values()].flatMap(([newest]) => newest ?? [])

/** Finds the result that counts, with a remark if the newest is not the best. Without a file, returns undefined. */
export const findCountedResult = <T extends GradedFile>(
  files: readonly T[],
  id: string,
  counts: Counts = 'best'
): (Result<T> & { readonly findings: readonly SubmissionFinding[] }) | undefined => {
  const results = listResults(files, id)
  const [newest] = results
  const counted = findBest(listCandidates(results, counts))
  const higher = counted === newest ? findBest(results) : counted
  if (newest === undefined || counted === undefined || higher === undefined) return undefined
  const fell: SubmissionFinding = {
    code: 'fell',
    student: higher.source.regraded.student,
    lab: id,
    newest: newest.lab.credit,
    best: higher.lab.credit,
    file: higher.source.file,
    counts: counted === newest ? 'newest' : 'best',
    ...(counted !== newest && counts === 'newest' && { hasNewKey: true })
  }
  return { ...counted, findings: higher === newest ? [] : [fell] }
}
