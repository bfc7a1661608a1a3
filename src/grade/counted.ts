// Chooses among several results of one student in one lab.

import type { Finding } from './finding.ts'
import type { Regraded } from './regrade.ts'
import type { LabGrade } from './score.ts'

export type Counts = 'newest' | 'best'

export interface GradedFile {
  readonly file: string
  readonly regraded: Pick<Regraded, 'student' | 'createdAt' | 'handedIn' | 'grade'>
}

export const newestFirst = <T extends GradedFile>(files: readonly T[]): readonly T[] =>
  files.toSorted((first, second) => second.regraded.createdAt.localeCompare(first.regraded.createdAt))

/** The result that counts, and a remark if the newest one is not the best. Undefined where no file has the lab. */
export const findCounted = <T extends GradedFile>(
  own: readonly T[],
  id: string,
  counts: Counts = 'newest'
): { readonly source: T; readonly lab: LabGrade; readonly findings: readonly Finding[] } | undefined => {
  const results = newestFirst(own)
    .filter(({ regraded }) => regraded.handedIn.includes(id))
    .flatMap((source) => source.regraded.grade.labs.flatMap((lab) => (lab.id === id ? { source, lab } : [])))
  const [[newest], [best]] = [results, results.toSorted((first, second) => second.lab.credit - first.lab.credit)]
  if (newest === undefined || best === undefined) return undefined
  const {
    file,
    regraded: { student }
  } = best.source
  const fell = {
    code: 'fell',
    student,
    lab: id,
    newest: newest.lab.credit,
    best: best.lab.credit,
    file,
    counts
  } as const
  return { ...(counts === 'best' ? best : newest), findings: best === newest ? [] : [fell] }
}
