// This module finds the labs that have points although they were graded on reference files, after a free `goto`.

import { type CourseLab, isExperiment } from '../../course/course.ts'
import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import type { JournalLine } from '../../progress/journal/journal-line.ts'
import type { Grade } from '../../progress/score/grade.ts'
import { courseWorkspace } from '../../progress/store/workspace-id.ts'

type Rebuild = Extract<JournalLine, { event: 'rebuilt' }>

/** Lists the rebuilds that one workspace still holds. A snapshot that the journal lacks may hold all rebuilds. */
const listRebuilds = (journal: readonly JournalLine[], controllers: string): readonly Rebuild[] => {
  const saved = new Map<string, readonly Rebuild[]>()
  let present: readonly Rebuild[] = []
  for (const line of journal) {
    if (line.event === 'lab-created' && line.id === controllers) saved.clear()
    if (line.event === 'rebuilt' && line.controllers === controllers) present = [...present, line]
    if (line.event === 'snapshot-saved') saved.set(line.name, present)
    if (line.event === 'snapshot-restored') present = saved.get(line.name) ?? present
  }
  return present
}

const hasPassedBefore = (journal: readonly JournalLine[], { lab, task }: Rebuild, check: string): boolean => {
  const first = journal.findIndex((line) => line.event === 'rebuilt' && line.lab === lab && line.task === task)
  return journal
    .slice(0, first)
    .some((line) => line.event === 'checked' && line.lab === lab && line.checks[check] === 'pass')
}

/** @param labs are the labs of the submission */
export const reportRebuilds = (
  journal: readonly JournalLine[],
  controllers: string,
  labs: readonly CourseLab[],
  grade: Grade
): readonly SubmissionFinding[] => {
  // The snapshots of two workspaces may have the same names.
  const byWorkspace = Map.groupBy(journal, ({ workspace }) => workspace ?? courseWorkspace)
  const rebuilds = [...byWorkspace.values()].flatMap((lines) => listRebuilds(lines, controllers))
  const rebuilt = labs.filter(({ id }) => rebuilds.some(({ lab }) => lab === id))
  const hasCredit = (id: string): boolean =>
    grade.labs.some(({ items }) => items.some((item) => item.id === id && item.kind === 'check' && item.credit > 0))
  const experiments = rebuilt.flatMap((lab) =>
    lab.checks.filter(isExperiment).flatMap(({ id, task }) => {
      const rebuild = rebuilds.find((one) => one.lab === lab.id && one.task === task)
      return rebuild && !hasPassedBefore(journal, rebuild, id) ? `${lab.id}.${id}` : []
    })
  )
  if (rebuilt.length === 0) return []
  return [{ code: 'rebuilt', labs: rebuilt.map(({ id }) => id), experiments: experiments.filter(hasCredit) }]
}
