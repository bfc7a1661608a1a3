import { type CheckReport, type LabResult, outcomes } from '../check/outcome.ts'
import type { CourseLab } from '../course/course.ts'
import { Localization } from '../course/localization.ts'
import type { Values } from '../course/variables.ts'
import { formatCheck, type Page, tones } from './check-blocks.ts'
import type { CliContext } from './context.ts'

export type TextContext = Pick<CliContext, 'messages' | 'locale' | 'columns' | 'paint'>

export const createPage = (context: TextContext, values: Values): Page => ({
  localization: new Localization({ ...context, values }),
  columns: context.columns,
  paint: context.paint
})

export const formatHeading = (lab: CourseLab, { paint, localization }: Page): string =>
  `${paint('strong', lab.id)}  ${localization.text(lab.title)}`

export const formatSummary = (
  { checks, points, possible, outcome }: LabResult,
  { paint, localization }: Page
): string => {
  const words = localization.messages.check.report
  const counts = outcomes.flatMap((kind) => {
    const count = checks.filter((check) => check.outcome === kind).length
    return count === 0 ? [] : [words.counts[kind](count)]
  })
  return paint(tones[outcome], words.summary({ points, possible, counts }))
}

const formatLab = (result: LabResult, lab: CourseLab, page: Page): string => {
  const tasks = lab.tasks.flatMap((task) => {
    const checks = result.checks.filter((check) => check.task === task.id)
    if (checks.length === 0) return []
    const blocks = checks.flatMap((check) => formatCheck(check, lab, page))
    return ['', page.paint('strong', page.localization.text(task.title)), ...blocks.flatMap(({ lines }) => lines)]
  })
  return [formatHeading(lab, page), ...tasks, '', formatSummary(result, page)].join('\n')
}

/** The whole report, with every check. */
export const checkText = (
  context: TextContext,
  report: CheckReport,
  labs: readonly CourseLab[],
  values: Values
): string =>
  report.labs
    .flatMap((result) => {
      const lab = labs.find(({ id }) => id === result.id)
      return lab === undefined ? [] : [formatLab(result, lab, createPage(context, values))]
    })
    .join('\n\n')
