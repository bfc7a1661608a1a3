// This module formats a report for one screen: the first check that needs the learner, or a line for each task.

import { findExplainedCheck } from '../../checks/causes/rank.ts'
import { listErrorOutput } from '../../checks/judge/finding.ts'
import type { CheckReport, CheckResult, LabResult } from '../../checks/judge/outcome.ts'
import { sumUp } from '../../checks/judge/report.ts'
import { getCheckState, getTaskState, type TaskState } from '../../checks/judge/task-state.ts'
import { firstRemarks, listShownRemarks } from '../../checks/wording/remark-rows.ts'
import { measureHeight } from '../../checks/wording/rows.ts'
import { type CourseLab, isExperiment } from '../../course/course.ts'
import type { Values } from '../../course/variables.ts'
import type { Tone } from '../../render/terminal/paint.ts'
import {
  countWaiting,
  formatCheck,
  formatLabelled,
  formatMarked,
  formatOutcome,
  formatShortOutcome,
  isRed,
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

/** These rows hold the closing line, the empty row above that line, and the next prompt. */
const rowsBelow = 3

/** The outcome that says most about several checks comes first. */
const byUrgency = ['fail', 'error', 'not-yet', 'blocked'] as const

const findUrgent = (checks: readonly CheckResult[]): CheckResult | undefined =>
  findExplainedCheck(checks.filter((check) => getCheckState(check) === 'failed' || check.outcome === 'fail')) ??
  byUrgency.flatMap((outcome) => checks.filter((check) => check.outcome === outcome))[0]

/** Finds the check that a terminal shows in full: a mistake, or else the next need of the first open task. */
export const findShownCheck = (checks: readonly CheckResult[]): CheckResult | undefined => {
  const open = checks.filter(({ outcome }) => outcome !== 'pass' && outcome !== 'blocked')
  const next = open.find(({ state }) => state === 'under-way') ?? open[0]
  return (
    findUrgent(checks.filter(isRed)) ??
    findUrgent(open.filter(({ task }) => task === next?.task)) ??
    findUrgent(checks) ??
    checks.find((check) => listErrorOutput(check).length > 0)
  )
}

const taskTones = {
  'not-begun': 'quiet',
  'under-way': 'accent',
  'experiments-left': 'good',
  passed: 'good',
  failed: 'bad'
} as const satisfies Record<TaskState, Tone>

/** @param passing the experiments that have passed in this state of the controllers */
const formatTasks = (
  { checks }: LabResult,
  lab: CourseLab,
  page: Page,
  passing: readonly string[]
): readonly string[] => {
  const { taskStates, report } = page.localization.messages.check
  const rows = lab.tasks.flatMap((task) => {
    const own = checks.filter((check) => check.task === task.id)
    const experiments = lab.checks.filter(isExperiment).filter((check) => check.task === task.id)
    const resultOf = (name: string): CheckResult | undefined => own.find(({ id }) => id === `${lab.id}.${name}`)
    const state = getTaskState(
      own.filter((check) => !experiments.some(({ id }) => resultOf(id) === check)),
      experiments.map(({ id }) => resultOf(id) ?? { outcome: passing.includes(id) ? 'pass' : 'not-yet' })
    )
    const points = page.hasNoPoints ? '' : `  ${report.points(sumUp(own))}`
    return own.length === 0 ? [] : { state, text: page.localization.text(task.title) + points }
  })
  const labels = rows.map(({ state }) => taskStates[state])
  return rows.flatMap(({ state, text }) => formatLabelled(taskStates[state], taskTones[state], labels, text, page))
}

/** A failure needs these rows for its title and its best evidence. */
const leastRows = 7

/** Every other failed check has its title on the screen. The titles are cut to one row if they need too much room. */
const formatFailure = (
  shown: CheckResult,
  checks: readonly CheckResult[],
  lab: CourseLab,
  page: Page,
  rows: number
): readonly string[] => {
  const words = page.localization.messages.check.report
  const failed = checks.filter((check) => check !== shown && isRed(check))
  const whole = failed.flatMap((check) => formatOutcome(check, page))
  const others = whole.length <= rows / 3 ? whole : failed.map((check) => formatShortOutcome(check, page))
  const failure = formatCheck(shown, lab, page, Math.max(leastRows, rows - (others.length > 0 ? others.length + 1 : 0)))
  const count = countWaiting(shown, checks)
  const waiting = count === 0 ? [] : formatMarked('blocked', words.waiting(count), page)
  const hasRoom = measureHeight(failure, page.columns) + 1 + waiting.length + others.length <= rows
  const rest = [...(hasRoom ? waiting : []), ...others]
  return rest.length === 0 ? failure : [...failure, '', ...rest]
}

/** The remarks matter most in a passed lab, so the tasks stand above the remarks only if both fit. */
const formatPassed = (result: LabResult, tasks: readonly string[], page: Page, rows: number): readonly string[] => {
  const forms = Array.from({ length: firstRemarks }, (_, less) => formatRemarks(result, page, firstRemarks - less))
  const remarks = forms.find((form) => form.length <= rows) ?? forms.at(-1) ?? []
  if (remarks.length === 0) return tasks
  return tasks.length + 1 + remarks.length <= rows ? [...tasks, '', ...remarks] : remarks
}

export const formatLabLine = (result: LabResult, page: Page): string =>
  formatOutcome({ ...result, title: result.id }, page).join('\n')

/** Shows the lab with the most urgent check in full, below one line for each other lab that is not printed yet. */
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
    report.labs.find((result) =>
      urgent ? result.checks.includes(urgent) : listShownRemarks(result.remarks).length > 0
    ) ?? report.labs.at(-1)
  const lab = labs.find(({ id }) => id === shown?.id)
  if (shown === undefined || lab === undefined) return ''
  const others = report.labs
    .flatMap((other) => (other === shown ? [] : formatLabLine(other, page)))
    .filter((line) => !context.printed?.has(line))
  const head = [...formatHeading(lab, page), ...formatSummary(shown, lab, page, study), '']
  const rows = context.rows - rowsBelow - head.length
  const tasks = formatTasks(shown, lab, page, study?.progress.get(lab.id)?.passing ?? [])
  const formatBody = (): readonly string[] => {
    if (urgent === undefined) return formatPassed(shown, tasks, page, rows)
    if (checks.some(isRed)) return formatFailure(urgent, checks, lab, page, rows)
    // The learner's next step matters more than the list of tasks.
    const next = formatCheck(urgent, lab, page, rows)
    return tasks.length + 1 + measureHeight(next, page.columns) <= rows ? [...tasks, '', ...next] : next
  }
  return [...others, ...(report.labs.length > 1 ? [''] : []), ...head, ...formatBody()].join('\n')
}
