import { gapMark, parseCodeInfo } from '../../base/text/code-kind.ts'
import type { SourceLocation } from '../../i18n/subjects/course-problem.ts'
import { gap } from '../lesson/gaps.ts'
import { findCodeBlocks, sectionHeading, splitLessonLines } from '../lesson/lesson.ts'
import { listBrokenOptional, optionalForm } from '../lesson/optional.ts'
import { markerForms, splitAtPredictions } from '../lesson/predictions.ts'
import { splitAtVariants, variantForms } from '../lesson/variants.ts'
import { describeUnknown, type ReportProblem } from '../load/report-problem.ts'
import { findScene, sceneForm, sceneLine } from '../quorum-model/scene.ts'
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

/** Checks the markers of variants and of optional parts in a lesson. */
export const lintSideTexts = (text: string, file: string, report: ReportProblem): void => {
  const { lines, broken } = splitAtVariants(text)
  for (const line of broken) report({ file, line, column: 1 }, { code: 'prediction-marker', forms: variantForms })
  // With a single name, the learner would have nothing to choose.
  if (new Set(lines.flatMap(({ variant }) => variant ?? [])).size === 1)
    report({ file, line: lines.findIndex(({ isMarker }) => isMarker) + 1, column: 1 }, { code: 'single-variant' })
  for (const line of listBrokenOptional(text))
    report({ file, line, column: 1 }, { code: 'optional-marker', form: optionalForm })
}

/** Checks the scenes of a lesson. One key opens the scene of a page, so a page has at most one. */
export const lintScenes = (text: string, file: string, report: ReportProblem): void => {
  let hasScene = false
  for (const [index, line] of splitLessonLines(text).entries()) {
    if (!line.inCode && sectionHeading.test(line.text)) hasScene = false
    if (line.text.search(sceneLine) === -1) continue
    if (hasScene || line.inCode || findScene(line.text) === undefined)
      report({ file, line: index + 1, column: 1 }, { code: 'scene-marker', form: sceneForm })
    hasScene = true
  }
}

/** A single word or variable may stand in its block for a good reason: as one of several choices, or as a name. */
const singleWord = /^(?:[\w-]+|\{\{\w+\}\})$/

/** Reports gaps whose answer can be copied from their own block. */
export const lintGaps = (markdown: string, file: string, report: ReportProblem): void => {
  for (const { text, line } of findCodeBlocks(markdown)) {
    const shown = text.replace(gap, gapMark)
    for (const [index, row] of text.split('\n').entries()) {
      for (const [, answer = ''] of row.matchAll(gap)) {
        if (!singleWord.test(answer) && /\w/.test(answer) && shown.includes(answer))
          report({ file, line: line + 1 + index, column: 1 }, { code: 'gap-given-away', answer })
      }
    }
  }
}
