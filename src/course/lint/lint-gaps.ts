import { gapMark } from '../../text/code-kind.ts'
import { gap } from '../lesson/gaps.ts'
import { findCodeBlocks } from '../lesson/lesson.ts'
import type { ReportProblem } from '../load/report-problem.ts'

/** A single word or variable may stand in its block for a good reason: as one of several to choose from, or as a name. */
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
