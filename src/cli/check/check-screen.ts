// A report that fits on one screen: the first check that needs the learner, or else a line for each task.

import { listErrorOutput } from '../../check/finding.ts'
import type { CheckReport, CheckResult, LabResult } from '../../check/outcome.ts'
import { findExplained, rankFindings } from '../../compare/rank.ts'
import type { CourseLab } from '../../course/course.ts'
import type { Values } from '../../course/variables.ts'
import { firstRemarks, listShown } from '../../failure/remark-rows.ts'
import { heightOf } from '../../failure/rows.ts'
import {
  countWaiting,
  formatCheck,
  formatMarked,
  formatOutcome,
  formatShortOutcome,
  hasFailed,
  type Page
} from './check-rows.ts'
import {
  createPage,
  formatHeading,
  formatRemarks,
  formatSummary,
  type Progress,
  type TextContext
} from './check-text.ts'

/** The closing line with the empty row above it, and the next prompt. */
const rowsBelow = 3

/** The outcome that says most about several checks comes first. */
const byUrgency = ['fail', 'error', 'not-yet', 'blocked'] as const

const findUrgent = (checks: readonly CheckResult[]): CheckResult | undefined =>
  byUrgency.flatMap((outcome) => checks.filter((check) => check.outcome === outcome))[0]

/** The later tasks are red until the learner reaches them, so a step that was left out on one controller comes first. */
const findHalfDone = (checks: readonly CheckResult[]): CheckResult | undefined => {
  const first = checks.find((check) => hasFailed(check) || check.missingOn !== undefined)
  return first?.missingOn && first
}

/** The first check of a task in which a command was refused, or a block was left out. */
const findSeen = (checks: readonly CheckResult[]): CheckResult | undefined => {
  const seen = checks.filter((check) => rankFindings(check)[0]?.rank === 'seen')
  return findUrgent(seen.filter(({ task }) => task === seen[0]?.task))
}

/** The one check that the report in a terminal shows in full. */
export const findShownCheck = (checks: readonly CheckResult[]): CheckResult | undefined =>
  findSeen(checks) ??
  findHalfDone(checks) ??
  findExplained(checks.filter(({ outcome }) => outcome === 'fail')) ??
  findUrgent(checks) ??
  checks.find((check) => listErrorOutput(check).length > 0)

const formatTasks = ({ checks }: LabResult, lab: CourseLab, page: Page): readonly string[] =>
  lab.tasks.flatMap((task) => {
    const own = checks.filter((check) => check.task === task.id)
    const sum = (key: 'points' | 'possible'): number => own.reduce((all, check) => all + check[key], 0)
    const outcome = findUrgent(own)?.outcome ?? 'pass'
    const title = page.localization.text(task.title)
    return own.length === 0
      ? []
      : formatOutcome({ outcome, title, points: sum('points'), possible: sum('possible') }, page)
  })

/** A failure needs its title and its best evidence. */
const leastRows = 7

/** Every other failed check has its title on the screen: on one row each, where whole titles would leave too little room. */
const formatFailure = (
  shown: CheckResult,
  checks: readonly CheckResult[],
  lab: CourseLab,
  page: Page,
  rows: number
): readonly string[] => {
  const words = page.localization.messages.check.report
  const failed = checks.filter((check) => check !== shown && hasFailed(check))
  const whole = failed.flatMap((check) => formatOutcome(check, page))
  const others = whole.length <= rows / 3 ? whole : failed.map((check) => formatShortOutcome(check, page))
  const failure = formatCheck(shown, lab, page, Math.max(leastRows, rows - (others.length > 0 ? others.length + 1 : 0)))
  const count = countWaiting(shown, checks)
  const waiting = count === 0 ? [] : formatMarked('blocked', words.waiting(count), page)
  const hasRoom = heightOf(failure, page.columns) + 1 + waiting.length + others.length <= rows
  const rest = [...(hasRoom ? waiting : []), ...others]
  return rest.length === 0 ? failure : [...failure, '', ...rest]
}

/** The remarks are the news of a passed lab, so the tasks stand above them only where there is room for both. */
const formatPassed = (result: LabResult, tasks: readonly string[], page: Page, rows: number): readonly string[] => {
  const forms = Array.from({ length: firstRemarks }, (_, less) => formatRemarks(result, page, firstRemarks - less))
  const remarks = forms.find((form) => form.length <= rows) ?? forms.at(-1) ?? []
  if (remarks.length === 0) return tasks
  return tasks.length + 1 + remarks.length <= rows ? [...tasks, '', ...remarks] : remarks
}

export const formatLabLine = (result: LabResult, page: Page): string =>
  formatOutcome({ ...result, title: result.id }, page).join('\n')

/** Of several labs it shows the one with the most urgent check, below a line for each other one that is not printed yet. */
export const formatScreen = (
  context: TextContext & { readonly rows: number; readonly printed?: ReadonlySet<string> },
  report: CheckReport,
  labs: readonly CourseLab[],
  values: Values,
  study?: Progress
): string => {
  const page = createPage(context, values)
  const checks = report.labs.flatMap((result) => result.checks)
  const urgent = findShownCheck(checks)
  const shown =
    report.labs.find((result) => (urgent ? result.checks.includes(urgent) : listShown(result.remarks).length > 0)) ??
    report.labs.at(-1)
  const lab = labs.find(({ id }) => id === shown?.id)
  if (shown === undefined || lab === undefined) return ''
  const others = report.labs
    .flatMap((other) => (other === shown ? [] : formatLabLine(other, page)))
    .filter((line) => !context.printed?.has(line))
  const head = [...formatHeading(lab, page), ...formatSummary(shown, lab, page, study), '']
  const rows = context.rows - rowsBelow - head.length
  const tasks = formatTasks(shown, lab, page)
  const formatBody = (): readonly string[] => {
    if (urgent === undefined) return formatPassed(shown, tasks, page, rows)
    if (checks.some(hasFailed)) return formatFailure(urgent, checks, lab, page, rows)
    return [...tasks, '', ...formatCheck(urgent, lab, page, rows - tasks.length - 1)]
  }
  return [...others, ...(report.labs.length > 1 ? [''] : []), ...head, ...formatBody()].join('\n')
}
