import { type CheckReport, type LabResult, outcomes } from '../../checks/judge/outcome.ts'
import { sumUp } from '../../checks/judge/report.ts'
import { getShownOutcome } from '../../checks/judge/task-state.ts'
import { layOutRemarks, listShownRemarks } from '../../checks/wording/remark-rows.ts'
import type { CourseLab } from '../../course/course.ts'
import { Localization } from '../../course/localization.ts'
import type { Values } from '../../course/variables.ts'
import { findStanding } from '../../progress/study/standing.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import type { CliContext } from '../context.ts'
import { countWaiting, formatCheck, hasFailed, type Page, tones } from './check-rows.ts'

export type TextContext = Pick<CliContext, 'messages' | 'locale' | 'columns' | 'paint' | 'verbose'> &
  Pick<Page, 'hasNoPoints'>

export type Progress = Parameters<typeof findStanding>[0]

export const createPage = (context: TextContext, values: Values): Page => ({
  localization: new Localization({ ...context, values }),
  columns: context.columns,
  paint: context.paint,
  verbose: context.verbose,
  hasNoPoints: context.hasNoPoints
})

export const formatHeading = (lab: CourseLab, { paint, localization, columns }: Page): readonly string[] =>
  wrapText(`${lab.id}  ${localization.text(lab.title)}`, columns).map((row) => paint('strong', row))

/** With the learner's progress, the total is that of the whole lab, as in `quorate labs`. */
export const formatSummary = (
  result: LabResult,
  lab: CourseLab,
  { paint, localization, hasNoPoints }: Page,
  study: Progress | undefined
): readonly string[] => {
  const words = localization.messages.check.report
  const counts = outcomes.flatMap((kind) => {
    const count = result.checks.filter((check) => getShownOutcome(check) === kind).length
    return count === 0 ? [] : [words.counts[kind](count)]
  })
  const tone = tones[sumUp(result.checks.map((check) => ({ ...check, outcome: getShownOutcome(check) }))).outcome]
  if (hasNoPoints) return [paint(tone, localization.messages.check.list(counts))]
  const standing = study && findStanding(study, lab, result)
  const { rollback } = localization.messages
  return [
    paint(tone, words.summary({ ...(standing ?? result), counts })),
    ...(standing?.reduced ? [paint('quiet', rollback.reduced(standing.reduced))] : []),
    ...(standing?.better ? [paint('accent', rollback.better(standing.better))] : [])
  ]
}

/** Formats the remarks on a passed lab, with their commands. @param most limits the number of listed remarks */
export const formatRemarks = ({ id, remarks }: LabResult, page: Page, most?: number): readonly string[] => {
  const { messages } = page.localization
  const shown = listShownRemarks(remarks)
  const [first] = shown
  if (first === undefined) return []
  const count = shown.length - (most ?? shown.length)
  const commands = [
    ...(count > 0 ? [messages.remarks.more({ count, lab: id })] : []),
    messages.remarks.dismissWith(first.id)
  ]
  return [
    ...layOutRemarks(shown, { ...page, messages }, most),
    ...commands.flatMap((text) => wrapText(text, page.columns)).map((row) => page.paint('quiet', row))
  ]
}

const formatLab = (result: LabResult, lab: CourseLab, page: Page, study: Progress | undefined): string => {
  const tasks = lab.tasks.flatMap((task) => {
    const checks = result.checks.filter((check) => check.task === task.id)
    if (checks.length === 0) return []
    const rows = checks.flatMap((check) => {
      const own = formatCheck(check, lab, page)
      if (!hasFailed(check)) return own
      const count = countWaiting(check, result.checks)
      const waiting = `    ${page.paint('quiet', page.localization.messages.check.report.waiting(count))}`
      return [...own, ...(count > 0 ? [waiting] : []), '']
    })
    return ['', page.paint('strong', page.localization.text(task.title)), ...rows]
  })
  const remarks = formatRemarks(result, page)
  return [
    ...formatHeading(lab, page),
    ...tasks,
    '',
    ...formatSummary(result, lab, page, study),
    ...(remarks.length > 0 ? ['', ...remarks] : [])
  ]
    .filter((row, at, rows) => row !== '' || rows[at - 1] !== '')
    .join('\n')
}

/** Formats the whole report, with every check. */
export const formatFullReport = (
  context: TextContext,
  report: CheckReport,
  labs: readonly CourseLab[],
  values: Values,
  study?: Progress
): string =>
  report.labs
    .flatMap((result) => {
      const lab = labs.find(({ id }) => id === result.id)
      return lab === undefined ? [] : [formatLab(result, lab, createPage(context, values), study)]
    })
    .join('\n\n')
