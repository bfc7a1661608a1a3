// Which of a student's results in one lab counts (docs/reference/grading.md, "Rules", and docs/reference/submissions.md).

import type { LabGrade } from '../../score/grade.ts'
import type { SubmissionFinding } from '../finding.ts'
import type { Regraded } from '../scoring/regrade.ts'

export type Counts = 'newest' | 'best'

export interface GradedFile {
  readonly file: string
  readonly regraded: Pick<
    Regraded,
    'student' | 'createdAt' | 'datedAt' | 'handedIn' | 'grade' | 'findings' | 'fingerprints' | 'history'
  >
}

/** The grade of one lab in one file. */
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

/** The results of a lab, newest first. */
export const listResults = <T extends GradedFile>(files: readonly T[], id: string): readonly Result<T>[] =>
  sortNewestFirst(files)
    .filter(({ regraded }) => regraded.handedIn.includes(id))
    .flatMap((source) => source.regraded.grade.labs.flatMap((lab) => (lab.id === id ? { source, lab } : [])))

/** Of equal results, the newest. */
const findBest = <T extends GradedFile>(results: readonly Result<T>[]): Result<T> | undefined =>
  results.toSorted((first, second) => second.lab.credit - first.lab.credit)[0]

/** The results of which the best counts. A newer one replaces only those with its key, because a new computer may lack the earlier work. */
export const listCandidates = <T extends GradedFile>(
  results: readonly Result<T>[],
  counts: Counts | undefined
): readonly Result<T>[] =>
  counts !== 'newest'
    ? results
    : [...Map.groupBy(results, ({ source }) => getSigningKey(source)).values()].flatMap(([newest]) => newest ?? [])

/** The result that counts, and a remark if the newest one is not the best. Undefined where no file has the lab. */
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
