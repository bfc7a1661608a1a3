// The result of one check as blocks of lines for a terminal.

import { stepsOfResult } from '../check/experiment.ts'
import type { CheckResult } from '../check/outcome.ts'
import { type Candidate, rankCandidates } from '../compare/candidates.ts'
import { shortenEvidence } from '../compare/short-evidence.ts'
import { type EvidenceText, evidenceTexts } from '../compare/text.ts'
import { type CourseLab, isBehaviour } from '../course/course.ts'
import type { Localization } from '../course/localization.ts'
import { widthOf } from '../terminal/cells.ts'
import type { Paint, Tone } from '../terminal/paint.ts'
import { wrapText } from '../terminal/wrap.ts'

export interface Page {
  readonly localization: Localization
  readonly columns: number
  readonly paint: Paint
  /** Show everything that may explain a failure, and whole scripts. */
  readonly verbose?: boolean | undefined
}

export interface Block {
  readonly kind: 'title' | 'values' | 'why' | 'cause' | 'quotation' | 'evidence'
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

export const formatCheck = (check: CheckResult, lab: CourseLab, page: Page): readonly Block[] => {
  const { localization, paint, columns, verbose } = page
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
  const labelled = (label: string, rows: readonly string[], tone?: Tone): readonly string[] =>
    rows.map((line, at) => {
      const start = at === 0 ? paint('quiet', label) + ' '.repeat(labelWidth - widthOf(label)) : ' '.repeat(labelWidth)
      return indent(start + (tone === undefined ? line : paint(tone, line)), margin)
    })
  const detail = (label: string, text: string | undefined, tone?: Tone): readonly string[] =>
    labelled(label, text === undefined ? [] : wrapText(text, Math.max(10, room - labelWidth)), tone)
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
  const quoteLabels = {
    'error-output': words.says,
    difference: words.differs,
    unusual: words.differs,
    options: words.file,
    file: words.file
  }
  // Commands are not wrapped, so that they can be pasted.
  const formatCandidate = ({ kind, title: text, lines, look }: Candidate): Block =>
    kind === 'cause'
      ? block(kind, detail(words.cause, text, 'strong'), labelled(words.look, look?.split('\n') ?? [], 'accent'))
      : block('quotation', detail(quoteLabels[kind], text), ...lines.map((line) => detail('', line, 'accent')))
  const formatEvidence = ({ nodes, command, excerpt }: EvidenceText): Block => {
    // A long script would push its own output off the screen.
    const [first, ...script] = command !== undefined && (verbose || !command.includes('\n')) ? command.split('\n') : []
    const heading = first === undefined ? words.readOn(nodes) : `${nodes}$ ${first}`
    const output = excerpt === '' ? [] : excerpt.split('\n').map((line) => indent(paint('quiet', line), margin + 2))
    if (first === undefined && output.length === 0) return block('evidence')
    return block(
      'evidence',
      [indent(paint('accent', heading), margin)],
      script.map((line) => paint('accent', line)),
      output
    )
  }
  const { best, others } = rankCandidates(check, localization)
  if (check.outcome !== 'fail' && check.outcome !== 'error') {
    const errors = best.filter(({ kind }) => kind === 'error-output').map(formatCandidate)
    const warning = errors.length === 0 ? [] : [indent(paint('warning', words.keepsLogging), margin)]
    return [block('title', title, warning), ...errors]
  }
  const definition = find(check.id)
  const why = check.outcome === 'fail' ? definition?.why : undefined
  const steps =
    definition && isBehaviour(definition) && check.stepsPassed !== undefined
      ? [
          messages.check.experiment.stepsPassed({
            passed: check.stepsPassed,
            of: stepsOfResult(definition, check).experiment.length
          })
        ]
      : []
  const evidence = verbose ? (check.evidence ?? []) : shortenEvidence(check, best)
  return [
    block('title', title),
    block(
      'values',
      steps.map((line) => indent(paint('quiet', line), margin)),
      detail(words.expected, check.expected),
      detail(words.observed, check.observed, tones[check.outcome])
    ),
    block('why', detail(words.why, why && localization.text(why))),
    ...[...best, ...(verbose ? others : [])].map(formatCandidate),
    ...evidenceTexts(evidence, messages).map(formatEvidence)
  ].filter(({ lines }) => lines.length > 0)
}
