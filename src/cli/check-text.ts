import { type CheckReport, type LabResult, outcomes } from '../check/outcome.ts'
import { hasCause } from '../compare/explain.ts'
import type { CourseLab } from '../course/course.ts'
import { Localization } from '../course/localization.ts'
import type { Values } from '../course/variables.ts'
import { findStanding } from '../lab/study/standing.ts'
import { formatCheck, type Page, tones } from './check-blocks.ts'
import type { CliContext } from './context.ts'

export type TextContext = Pick<CliContext, 'messages' | 'locale' | 'columns' | 'paint' | 'verbose'>

export type Progress = Parameters<typeof findStanding>[0]

export const createPage = (context: TextContext, values: Values): Page => ({
  localization: new Localization({ ...context, values }),
  columns: context.columns,
  paint: context.paint,
  verbose: context.verbose
})

export const formatHeading = (lab: CourseLab, { paint, localization }: Page): string =>
  `${paint('strong', lab.id)}  ${localization.text(lab.title)}`

/** With the learner's progress, the total is that of the whole lab, as in `quorate labs`. */
export const formatSummary = (
  result: LabResult,
  lab: CourseLab,
  { paint, localization }: Page,
  study: Progress | undefined
): readonly string[] => {
  const words = localization.messages.check.report
  const counts = outcomes.flatMap((kind) => {
    const count = result.checks.filter((check) => check.outcome === kind).length
    return count === 0 ? [] : [words.counts[kind](count)]
  })
  const standing = study && findStanding(study, lab, result)
  const left = (['experiments', 'questions'] as const).flatMap((kind) => {
    const points = standing?.left[kind] ?? 0
    return points === 0 ? [] : [paint('quiet', words.left[kind]({ points, lab: lab.id }))]
  })
  const { rollback } = localization.messages
  return [
    paint(tones[result.outcome], words.summary({ ...(standing ?? result), counts })),
    ...(standing?.reduced ? [paint('quiet', rollback.reduced(standing.reduced))] : []),
    ...(standing?.better ? [paint('accent', rollback.better(standing.better))] : []),
    ...left
  ]
}

const formatLab = (result: LabResult, lab: CourseLab, page: Page, study: Progress | undefined): string => {
  const tasks = lab.tasks.flatMap((task) => {
    const checks = result.checks.filter((check) => check.task === task.id)
    if (checks.length === 0) return []
    const blocks = checks.flatMap((check) => formatCheck(check, lab, page))
    return ['', page.paint('strong', page.localization.text(task.title)), ...blocks.flatMap(({ lines }) => lines)]
  })
  return [formatHeading(lab, page), ...tasks, '', ...formatSummary(result, lab, page, study)].join('\n')
}

/** The whole report, with every check. */
export const checkText = (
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

/** What shows that systems are still on their way, each text once. */
const listProgress = ({ labs }: CheckReport): readonly string[] => {
  const all = labs.flatMap(({ checks }) => checks.flatMap(({ underWay }) => underWay ?? []))
  const signs = all.filter(({ kind }) => kind !== 'time-left' && kind !== 'change')
  return [
    ...new Set((signs.length > 0 ? signs : all.filter(({ kind }) => kind === 'change')).map(({ message }) => message))
  ]
}

/** Says what is waited for, and how long. @param patience in ms, from the start of the checks */
export const formatWaiting = (
  { messages: { check } }: TextContext,
  sofar: CheckReport,
  patience: number
): string | undefined => {
  const reasons = listProgress(sofar)
  const seconds = Math.max(1, Math.round((patience - sofar.durationMs) / 1000))
  return reasons.length === 0 ? undefined : check.progress.waiting({ reasons: check.statements(reasons), seconds })
}

/** For a report whose failures may not be final: why not, and how to wait longer. */
export const formatUnderWay = ({ messages: { check, cli } }: TextContext, report: CheckReport): string | undefined => {
  const reasons = listProgress(report)
  // With a known cause, waiting will not help.
  const open = report.labs.flatMap(({ checks }) => checks).find((one) => one.underWay && !hasCause(one))
  const why = reasons.length > 0 ? check.progress.still(check.statements(reasons)) : open?.underWay?.message
  return why && cli.sentences([why, check.progress.longer(report.labs.map(({ id }) => id).join(' '))])
}
