// This module judges the checks at the end of a page of the lesson.

import { removeSpace } from '../../../checks/causes/words.ts'
import { listAbsentLines, listPresentLines } from '../../../checks/judge/finding.ts'
import type { CheckResult } from '../../../checks/judge/outcome.ts'
import { type CourseLab, isExperiment } from '../../../course/course.ts'
import { fillGaps } from '../../../course/lesson/gaps.ts'
import type { Page } from '../../../course/lesson/lesson-steps.ts'
import { fillPlaceholders, type Values } from '../../../course/variables.ts'
import type { CheckProblem } from '../../../i18n/subjects/proofs.ts'
import type { JournalLine } from '../../../progress/journal/journal-line.ts'
import { getCheckName } from '../proofs.ts'

/**
 * Lists the evidence against something that the lesson has asked for. A wrong line that a package has written does not
 * count, because a later page corrects it. `typed` has all text that was typed so far.
 */
const listBlamed = (check: CheckResult, typed: string): readonly string[] =>
  (check.findings ?? []).flatMap((finding) => {
    const where = `${finding.nodes} ${finding.place}`
    if (finding.source === 'file') return finding.problem === 'newer' ? [] : `${where}: ${finding.problem}`
    if (finding.source === 'others')
      return `${where}: ${[...listPresentLines(finding), ...listAbsentLines(finding)].join('; ')}`
    if (finding.source !== 'right-setups') return []
    const isTyped = (line: string): boolean => removeSpace(typed).includes(removeSpace(line.replace(/^\[.*?\] /, '')))
    return listPresentLines(finding).flatMap((line) => (isTyped(line) ? `${where}: ${line}` : []))
  })

const textOf = (pages: readonly Page[], values: Values): string =>
  fillPlaceholders(
    fillGaps(
      pages
        .flatMap(({ steps }) =>
          steps.flatMap((step) =>
            step.kind === 'block' ? step.text : step.kind === 'run' ? (step.file ?? step.text) : []
          )
        )
        .join('\n')
    ),
    values
  )

/** Tells whether a check has to pass after these pages. */
export const isDue = (done: readonly Page[], { id, task }: Pick<CheckResult, 'id' | 'task'>): boolean =>
  done.some((page) => page.task === task) && !done.findLast((page) => page.task)?.later.includes(getCheckName(id))

/** @param done has the pages so far, including the page that has just ended */
export const judgePageEnd = (
  done: readonly Page[],
  checks: readonly CheckResult[],
  values: Values
): readonly CheckProblem[] =>
  checks.flatMap((check): readonly CheckProblem[] => {
    const place = { check: check.id, page: done.at(-1)?.heading ?? '' }
    // A check that is left for later may wait, but it may not be red.
    const isRed = check.outcome === 'fail' && done.some(({ task }) => task === check.task)
    if (isRed || (isDue(done, check) && check.outcome !== 'pass')) {
      const lines = [check.outcome, check.blockedBy, check.diagnoses?.[0]?.message, check.observed]
      return [{ kind: 'check', ...place, output: lines.filter(Boolean).join('\n') }]
    }
    const blamed = check.outcome === 'fail' ? listBlamed(check, textOf(done, values)) : []
    return blamed.length === 0 ? [] : [{ kind: 'complaint', ...place, output: blamed.join('\n') }]
  })

/**
 * In the middle of a lab, `quorate check --experiments` fails in any case. So the results of its experiments are
 * judged.
 * @param journal has the lines that were written during the last page
 */
export const judgeExperiments = (
  done: readonly Page[],
  lab: CourseLab,
  journal: readonly JournalLine[]
): readonly CheckProblem[] => {
  const results = journal.flatMap((line) => (line.event === 'checked' && line.lab === lab.id ? [line.checks] : []))
  return lab.checks.filter(isExperiment).flatMap(({ id, task }): readonly CheckProblem[] => {
    const check = `${lab.id}.${id}`
    const outcome = results.findLast((checks) => id in checks)?.[id] ?? 'pass'
    if (outcome === 'pass' || !isDue(done, { id: check, task })) return []
    return [{ kind: 'check', check, page: done.at(-1)?.heading ?? '', output: outcome }]
  })
}
