// The result of one check as blocks of lines for a terminal.

import type { CheckResult, Difference, ErrorOutput, Evidence } from '../check/outcome.ts'
import { oneLine } from '../check/text.ts'
import { differenceTexts, optionTexts, splitDifferences } from '../compare/text.ts'
import { type CourseLab, isBehaviour } from '../course/course.ts'
import type { Localization } from '../course/localization.ts'
import { widthOf } from '../terminal/cells.ts'
import type { Paint, Tone } from '../terminal/paint.ts'
import { wrapText } from '../terminal/wrap.ts'
import type { NodeName } from '../topology.ts'

export interface Page {
  readonly localization: Localization
  readonly columns: number
  readonly paint: Paint
}

export interface Block {
  readonly kind: 'title' | 'values' | 'why' | 'cause' | 'error-output' | 'difference' | 'options' | 'guess' | 'evidence'
  readonly lines: readonly string[]
}

export const tones = {
  pass: 'good',
  fail: 'bad',
  'not-yet': 'quiet',
  blocked: 'quiet',
  error: 'warning'
} as const satisfies Record<CheckResult['outcome'], Tone>

const indent = (text: string, by: number): string => ' '.repeat(by) + text

/** A command without its filters: the quoted lines matter more. */
const shorten = (command: string): string => oneLine(command.replace(/ \| (?:grep|sh|cut|head|tail) .*/s, ''), 90)

/** The column in which the text behind an outcome begins. */
const measureMargin = ({ localization }: Page): number =>
  Math.max(...Object.values(localization.messages.check.outcomes).map(widthOf)) + 4

/** An outcome with a title and its points. The five outcomes differ in words, so that colour may be missing. */
export const formatOutcome = (
  { outcome, title, points, possible }: Pick<CheckResult, 'outcome' | 'title' | 'points' | 'possible'>,
  page: Page
): readonly string[] => {
  const { outcomes, report } = page.localization.messages.check
  const margin = measureMargin(page)
  const [first = '', ...more] = wrapText(
    `${title}  ${report.points({ points, possible })}`,
    Math.max(10, page.columns - margin)
  )
  const mark = outcomes[outcome]
  return [
    `  ${page.paint(tones[outcome], mark)}${indent(first, margin - 2 - widthOf(mark))}`,
    ...more.map((line) => indent(line, margin))
  ]
}

/** Puts together the controllers whose entries are the same. */
const groupByNodes = <T extends ErrorOutput | Evidence>(entries: readonly T[]): readonly (readonly [T, NodeName[]])[] =>
  [...Map.groupBy(entries, ({ node: _, ...rest }) => JSON.stringify(rest)).values()].flatMap(([first, ...others]) =>
    first === undefined ? [] : [[first, [first, ...others].map(({ node }) => node)] as const]
  )

export const formatCheck = (check: CheckResult, lab: CourseLab, page: Page): readonly Block[] => {
  const { localization, paint, columns } = page
  const { messages } = localization
  const words = messages.check.report
  const margin = measureMargin(page)
  const room = Math.max(10, columns - margin)
  const labels = [
    words.expected,
    words.observed,
    words.why,
    words.cause,
    words.look,
    words.says,
    words.differs,
    words.file
  ]
  const labelWidth = Math.max(...labels.map(widthOf)) + 2
  const detail = (label: string, text: string | undefined, tone?: Tone): readonly string[] =>
    (text === undefined ? [] : wrapText(text, Math.max(10, room - labelWidth))).map((line, at) => {
      const start = at === 0 ? paint('quiet', label) + ' '.repeat(labelWidth - widthOf(label)) : ' '.repeat(labelWidth)
      return indent(start + (tone === undefined ? line : paint(tone, line)), margin)
    })
  const quote = (label: string, title: string, quoted: readonly string[]): readonly string[] => [
    ...detail(label, title),
    ...quoted
      .flatMap((line) => wrapText(line, room - labelWidth))
      .map((row) => indent(paint('accent', row), margin + labelWidth))
  ]
  const find = (id: string | undefined) => lab.checks.find((one) => `${lab.id}.${one.id}` === id)
  const title = formatOutcome(check, page)
  if (check.outcome === 'blocked') {
    const blocker = find(check.blockedBy)
    const waits = words.waitsFor({ check: blocker ? localization.text(blocker.title) : (check.blockedBy ?? '') })
    return [{ kind: 'title', lines: [...title, indent(paint('quiet', waits), margin)] }]
  }
  const block = (kind: Block['kind'], ...parts: readonly (readonly string[])[]): Block => ({
    kind,
    lines: parts.flat()
  })
  const errorOutput = groupByNodes(check.ownWords ?? []).map(([{ command, lines }, nodes]) =>
    block(
      'error-output',
      quote(words.says, words.saidBy({ node: messages.check.list(nodes), command: shorten(command) }), lines)
    )
  )
  if (check.outcome !== 'fail' && check.outcome !== 'error') {
    const warning = errorOutput.length === 0 ? [] : [indent(paint('warning', words.keepsLogging), margin)]
    return [block('title', title, warning), ...errorOutput]
  }
  const why = check.outcome === 'fail' ? find(check.id)?.why : undefined
  const definition = find(check.id)
  const steps =
    definition && isBehaviour(definition) && check.stepsPassed !== undefined
      ? { passed: check.stepsPassed, of: definition.experiment.length }
      : undefined
  // A long script would push its own output off the screen.
  const hasScript = 'run' in (find(check.id) ?? {})
  const listCauses = (kind: 'cause' | 'guess'): readonly Block[] =>
    (check.diagnoses ?? [])
      .filter(({ fallback = false }) => fallback === (kind === 'guess'))
      .map(({ message, look }) =>
        block(kind, detail(words.cause, message, 'strong'), detail(words.look, look, 'accent'))
      )
  const { drops, others } = splitDifferences(check.differences)
  const listDifferences = (some: readonly Difference[] = []): readonly Block[] =>
    differenceTexts(some, messages, localization.locale).map((one) =>
      block('difference', quote(words.differs, one.title, one.lines))
    )
  return [
    block('title', title),
    block(
      'values',
      steps === undefined ? [] : [indent(paint('quiet', messages.check.experiment.stepsPassed(steps)), margin)],
      detail(words.expected, check.expected),
      detail(words.observed, check.observed, tones[check.outcome])
    ),
    block('why', detail(words.why, why && localization.text(why))),
    ...listCauses('cause'),
    ...listDifferences(drops),
    ...errorOutput,
    ...listDifferences(others),
    ...optionTexts(check.options ?? [], messages).map((one) =>
      block('options', quote(words.file, one.title, one.lines))
    ),
    ...listCauses('guess'),
    ...groupByNodes(check.evidence ?? []).map(([{ command, excerpt }, nodes]) =>
      block(
        'evidence',
        wrapText(`${messages.check.list(nodes)}$ ${hasScript ? oneLine(command, 120) : command}`, room).map((line) =>
          indent(paint('accent', line), margin)
        ),
        excerpt.split('\n').map((line) => indent(paint('quiet', line), margin + 2))
      )
    )
  ].filter(({ lines }) => lines.length > 0)
}
