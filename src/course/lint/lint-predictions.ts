import { parseCodeInfo } from '../../text/code-kind.ts'
import { findCodeBlocks } from '../lesson/lesson.ts'
import { markerForms, splitAtPredictions } from '../lesson/predictions.ts'
import type { SourceLocation } from '../load/problem.ts'
import { describeUnknown, type ReportProblem } from '../load/report-problem.ts'
import type { Question } from '../schema/question.ts'

/** Checks the markers of predictions in a lesson. */
export const lintPredictions = (
  { file, text }: { readonly file: string; readonly text: string },
  quiz: readonly Question[],
  report: ReportProblem
): void => {
  const at = (line: number): SourceLocation => ({ file, line, column: 1 })
  const { parts, broken } = splitAtPredictions(text)
  for (const line of broken) report(at(line), { code: 'prediction-marker', forms: markerForms })
  const known = quiz.map(({ id }) => id)
  const asked: string[] = []
  for (const part of parts) {
    if (part.kind === 'question') {
      const { id, line } = part
      const question = quiz.find((candidate) => candidate.id === id)
      if (question === undefined) report(at(line), describeUnknown('question', id, known))
      else if (question.points > 0) report(at(line), { code: 'prediction-points', id })
      if (asked.includes(id)) report(at(line), { code: 'duplicate', of: 'question', id })
      if (!parts.some((other) => other.kind === 'outcome' && other.id === id))
        report(at(line), { code: 'prediction-without-outcome', id })
      asked.push(id)
    } else if (part.kind === 'outcome') {
      for (const { info, line } of findCodeBlocks(part.text)) {
        const kind = parseCodeInfo(info)?.kind
        if (kind === 'sh' || kind === 'host' || kind === 'file')
          report(at(part.line + line), { code: 'work-in-outcome' })
      }
    }
  }
}

const sideMarker = /^<!-- (?:variant \S+|end variants|optional) -->/

/** Outlines the markers of predictions, variants and optional parts in a text, to compare the languages. */
export const outlinePredictions = (markdown: string): string =>
  splitAtPredictions(markdown)
    .parts.flatMap((part) => (part.kind === 'text' ? (sideMarker.exec(part.text) ?? []) : `${part.kind} ${part.id}`))
    .join()
