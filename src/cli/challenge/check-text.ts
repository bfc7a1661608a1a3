// This module formats the output of `check` in a challenge, while the learner has not asked for the causes.

import type { CheckReport, LabResult } from '../../checks/judge/outcome.ts'
import type { CourseLab } from '../../course/course.ts'
import type { Values } from '../../course/variables.ts'
import { formatMarked, type Page } from '../check/check-rows.ts'
import { createPage, formatHeading } from '../check/check-text.ts'
import type { CliContext } from '../context.ts'

/** @param isBrief shows a task whose checks all pass on one line */
const formatTasks = ({ checks }: LabResult, lab: CourseLab, page: Page, isBrief: boolean): readonly string[] =>
  lab.tasks.flatMap((task) => {
    const own = checks.filter((check) => check.task === task.id)
    const title = page.localization.text(task.title)
    if (own.length === 0) return []
    if (isBrief && own.every(({ outcome }) => outcome === 'pass')) return formatMarked('pass', title, page)
    const rows = own.flatMap((check) => formatMarked(check.outcome, check.title, page))
    return isBrief ? rows : [page.paint('strong', title), ...rows]
  })

/** @param report must be concealed already */
export const formatOutcomes = (
  context: CliContext,
  report: CheckReport,
  labs: readonly CourseLab[],
  values: Values
): string => {
  const page = createPage(context, values)
  const words = context.messages.challenge
  return labs
    .flatMap((lab) => {
      const result = report.labs.find(({ id }) => id === lab.id)
      if (result === undefined) return []
      const rows =
        result.checks.length === 0
          ? formatMarked(result.outcome, result.outcome === 'error' ? words.noAnswer : words.somethingWrong, page)
          : formatTasks(result, lab, page, context.brief === true)
      return [...formatHeading(lab, page), '', ...rows].join('\n')
    })
    .join('\n\n')
}
