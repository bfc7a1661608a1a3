// This module formats the result of one check as rows for a terminal.

import { selectStepsOfResult } from '../../checks/judge/experiment.ts'
import { listErrorOutput } from '../../checks/judge/finding.ts'
import type { CheckResult } from '../../checks/judge/outcome.ts'
import { getShownOutcome } from '../../checks/judge/task-state.ts'
import { describeFailure } from '../../checks/wording/failure.ts'
import { fitFailure, layOutFailure } from '../../checks/wording/rows.ts'
import { type CourseLab, isExperiment } from '../../course/course.ts'
import type { Localization } from '../../course/localization.ts'
import { measureWidth } from '../../render/terminal/cells.ts'
import type { Paint, Tone } from '../../render/terminal/paint.ts'
import { wrapText } from '../../render/terminal/wrap.ts'

export interface Page {
  readonly localization: Localization
  readonly columns: number
  readonly paint: Paint
  /** If this flag is set, the details of a failure are shown too. */
  readonly verbose?: boolean | undefined
  readonly hasNoPoints?: boolean | undefined
}

export const tones = {
  pass: 'good',
  fail: 'bad',
  'not-yet': 'quiet',
  blocked: 'quiet',
  error: 'warning'
} as const satisfies Record<CheckResult['outcome'], Tone>

const indent = (text: string, by: number): string => (text === '' ? '' : ' '.repeat(by) + text)

/** The parts of a failure are indented by this number of columns. */
const failureMargin = 4

export const hasFailed = ({ outcome }: CheckResult): boolean => outcome === 'fail' || outcome === 'error'

/** A check also fails while its task is not finished. Such a check is not shown in red. */
export const isRed = (check: CheckResult): boolean => hasFailed({ ...check, outcome: getShownOutcome(check) })

/** Puts a text after an outcome. Each outcome has its own word, so the rows are clear without colour. */
export const formatMarked = (outcome: CheckResult['outcome'], text: string, page: Page): readonly string[] => {
  const { outcomes } = page.localization.messages.check
  return formatLabelled(outcomes[outcome], tones[outcome], Object.values(outcomes), text, page)
}

/** @param labels all labels that are aligned with this label */
export const formatLabelled = (
  label: string,
  tone: Tone,
  labels: readonly string[],
  text: string,
  page: Page
): readonly string[] => {
  const margin = Math.max(...labels.map(measureWidth)) + 4
  const [first = '', ...more] = wrapText(text, Math.max(10, page.columns - margin))
  return [
    `  ${page.paint(tone, label)}${indent(first, margin - 2 - measureWidth(label))}`,
    ...more.map((line) => indent(line, margin))
  ]
}

export const formatOutcome = (
  check: Pick<CheckResult, 'outcome' | 'state' | 'title' | 'points' | 'possible'>,
  page: Page
): readonly string[] =>
  formatMarked(
    getShownOutcome(check),
    page.hasNoPoints ? check.title : `${check.title}  ${page.localization.messages.check.report.points(check)}`,
    page
  )

/** Formats only the first row of the title. */
export const formatShortOutcome = (check: CheckResult, page: Page): string => {
  const [first = '', ...more] = formatMarked(getShownOutcome(check), check.title, {
    ...page,
    columns: page.columns - 1
  })
  return more.length === 0 ? first : `${first}…`
}

/** Formats the title of a check and the explanation of its failure. @param rows the maximum height */
export const formatCheck = (check: CheckResult, lab: CourseLab, page: Page, rows?: number): readonly string[] => {
  const { localization, paint, verbose } = page
  const { messages } = localization
  const inner = { messages, paint, columns: page.columns - failureMargin }
  const title = formatOutcome(check, page)
  // A screen shows one check in full. A learner who has skipped a step of the lesson has to see what is missing.
  const isDescribed = hasFailed(check) || isRed(check) || (check.outcome === 'not-yet' && rows !== undefined)
  if (!isDescribed && listErrorOutput(check).length === 0) return title
  const definition = lab.checks.find(({ id }) => `${lab.id}.${id}` === check.id)
  const why = definition && check.outcome === 'fail' ? localization.text(definition.why) : undefined
  const failure = describeFailure(isDescribed ? check : { findings: listErrorOutput(check) }, localization, why)
  const before = isDescribed ? [] : [paint('warning', messages.check.report.keepsLogging)]
  const steps = definition && isExperiment(definition) ? selectStepsOfResult(definition, check).experiment.length : 0
  const after =
    check.stepsPassed === undefined
      ? []
      : [paint('quiet', messages.check.experiment.stepsPassed({ passed: check.stepsPassed, of: steps }))]
  const parts =
    rows === undefined
      ? [...failure.parts, ...(verbose ? failure.details : [])]
      : fitFailure(failure, rows - title.length - before.length - after.length, inner)
  return [...title, ...[...before, ...layOutFailure(parts, inner), ...after].map((row) => indent(row, failureMargin))]
}

/** Counts the checks that wait for this check, directly or through other checks. */
export const countWaiting = (cause: CheckResult, checks: readonly CheckResult[]): number =>
  checks.reduce((sum, check) => (check.blockedBy === cause.id ? sum + 1 + countWaiting(check, checks) : sum), 0)
