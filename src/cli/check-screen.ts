// A report that fits on one screen: a line for each task, and the first check that needs the learner.

import type { CheckReport, CheckResult, LabResult } from '../check/outcome.ts'
import type { CourseLab } from '../course/course.ts'
import type { Values } from '../course/variables.ts'
import { widthOf } from '../terminal/cells.ts'
import { type Block, formatCheck, formatOutcome, type Page } from './check-blocks.ts'
import { createPage, formatHeading, formatSummary, type Progress, type TextContext } from './check-text.ts'

/** The height limits of the whole report, and of the check that it shows. */
const [maxRows, maxCheckRows] = [40, 25]

/** The outcome that says most about several checks comes first. */
const byUrgency = ['fail', 'error', 'not-yet', 'blocked'] as const

const findUrgent = (checks: readonly CheckResult[]): CheckResult | undefined =>
  byUrgency.flatMap((outcome) => checks.filter((check) => check.outcome === outcome))[0]

/** A failure that nothing explains is often the consequence of a later one, so the first one with an explanation is shown. */
const findExplained = (checks: readonly CheckResult[]): CheckResult | undefined =>
  checks.find(
    ({ outcome, diagnoses, ownWords, differences, settings, options, files }) =>
      outcome === 'fail' && (diagnoses ?? ownWords ?? differences ?? settings ?? options ?? files) !== undefined
  )

/** The one check that the report in a terminal shows in full. */
export const findShownCheck = (checks: readonly CheckResult[]): CheckResult | undefined =>
  findExplained(checks) ?? findUrgent(checks) ?? checks.find(({ ownWords }) => ownWords !== undefined)

/** The order in which blocks get room, after the title, the best candidate and the first cause. */
const byImportance: readonly (readonly Block['kind'][])[] = [['values'], ['cause', 'quotation'], ['why'], ['evidence']]

/** A quotation may lose its end, if this much of it is left. */
const minQuotedRows = 4

/** Keeps the most important blocks that fit, in their order. A line of evidence is not wrapped, and may take several rows. */
const fitBlocks = (blocks: readonly Block[], rows: number, columns: number): readonly Block[] => {
  const firstCause = blocks.find(({ kind }) => kind === 'cause')
  const best = blocks.find(({ kind }) => kind === 'cause' || kind === 'quotation')
  const rank = (block: Block): number =>
    block.kind === 'title' || block === firstCause
      ? -2
      : block === best
        ? -1
        : byImportance.findIndex((kinds) => kinds.includes(block.kind))
  const kept = new Map<Block, readonly string[]>()
  let left = rows
  for (const block of blocks.toSorted((one, other) => rank(one) - rank(other))) {
    let free = left
    const fitting = block.lines.filter((line) => {
      free -= Math.max(1, Math.ceil(widthOf(line) / columns))
      return free >= 0
    })
    const isNeeded = rank(block) === -2
    const isQuoted = block.kind === 'quotation' || block.kind === 'evidence'
    if (free < 0 && !isNeeded && !(isQuoted && fitting.length >= minQuotedRows)) continue
    kept.set(block, isNeeded ? block.lines : fitting)
    left = Math.max(0, free)
  }
  return blocks.flatMap((block) => (kept.has(block) ? [{ ...block, lines: kept.get(block) ?? [] }] : []))
}

const formatTasks = ({ checks }: LabResult, lab: CourseLab, page: Page): readonly (readonly string[])[] =>
  lab.tasks.flatMap((task) => {
    const own = checks.filter((check) => check.task === task.id)
    const sum = (key: 'points' | 'possible'): number => own.reduce((all, check) => all + check[key], 0)
    const outcome = findUrgent(own)?.outcome ?? 'pass'
    const title = page.localization.text(task.title)
    return own.length === 0
      ? []
      : [formatOutcome({ outcome, title, points: sum('points'), possible: sum('possible') }, page)]
  })

export interface Screen {
  /** The other labs, the heading and the tasks of the lab that is shown. */
  readonly overview: readonly (readonly string[])[]
  /** The first check that needs the learner. */
  readonly detail: readonly Block[]
  readonly end: readonly string[]
}

/** Of several labs it shows the one with the most urgent check, and the others with a line each. */
export const layOutScreen = (
  context: TextContext,
  report: CheckReport,
  labs: readonly CourseLab[],
  values: Values,
  study?: Progress
): Screen => {
  const page = createPage(context, values)
  const all = report.labs.flatMap(({ checks }) => checks)
  const urgent = findShownCheck(all)
  const shown = report.labs.find(({ checks }) => urgent && checks.includes(urgent)) ?? report.labs.at(-1)
  const lab = labs.find(({ id }) => id === shown?.id)
  if (shown === undefined || lab === undefined) return { overview: [], detail: [], end: [] }
  const others = report.labs.filter((one) => one !== shown).map((one) => formatOutcome({ ...one, title: one.id }, page))
  const overview = [
    ...others,
    [...(others.length > 0 ? [''] : []), formatHeading(lab, page)],
    ...formatTasks(shown, lab, page)
  ]
  const hasFailed = urgent?.outcome === 'fail' || urgent?.outcome === 'error'
  const more = hasFailed ? [page.paint('quiet', context.messages.cli.check.everything(lab.id))] : []
  const end = ['', ...formatSummary(shown, lab, page, study), ...more]
  const rows = Math.min(maxCheckRows, maxRows - overview.flat().length - end.length - 1)
  return { overview, detail: urgent ? fitBlocks(formatCheck(urgent, lab, page), rows, page.columns) : [], end }
}

/** The text of a screen. After an earlier one it has only what is new, and is empty if nothing is. */
export const formatScreen = ({ overview, detail, end }: Screen, earlier?: Screen): string => {
  const isNew = (lines: readonly string[], among: readonly (readonly string[])[] = []): boolean =>
    !among.some((other) => other.join('\n') === lines.join('\n'))
  const tasks = overview.filter((lines) => isNew(lines, earlier?.overview))
  const known = earlier?.detail.map(({ lines }) => lines)
  const [title, ...rest] = detail.map(({ lines }) => lines)
  const isOtherCheck = title !== undefined && isNew(title, known)
  const news = rest.filter((lines) => isOtherCheck || isNew(lines, known))
  const check = title !== undefined && (isOtherCheck || news.length > 0) ? [...title, ...news.flat()] : []
  if (tasks.length === 0 && check.length === 0) return ''
  return [...tasks.flat(), ...(tasks.length > 0 && check.length > 0 ? [''] : []), ...check, ...end].join('\n')
}
