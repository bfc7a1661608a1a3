// `lint --submissions` shows what a course would do to grades that are handed in, before the course is sent out.

import { stripControl } from '../../base/text/control.ts'
import { findEditEffects } from '../../grading/gradebook/edit-effects.ts'
import { groupNotes } from '../../grading/report/words.ts'
import type { CliContext } from '../context.ts'
import { beginMarking, formatFindings, formatOpenEdits, listOpenEdits } from './submissions.ts'

export const lintSubmissions = async (
  context: CliContext,
  paths: readonly string[],
  adjustments: string | undefined
) => {
  const { messages, paint } = context
  const marking = await beginMarking(context)
  const { edited, unusable, counts, needsDecision } = await findEditEffects(marking, paths, adjustments)
  const words = messages.grade
  const lines = [
    ...unusable.flatMap((file) => formatFindings(context, file)),
    ...groupNotes(edited, messages).map(
      ({ about, text }) => `${stripControl(about)}: ${paint('quiet', words.weights.note)}: ${stripControl(text)}`
    ),
    ...formatOpenEdits(context, edited),
    ...(counts.held > 0 ? [words.edits.decide] : []),
    words.edits.lint(counts)
  ]
  const files = [...unusable, ...edited].map(({ file, findings }) => ({
    file,
    findings: findings.map((finding) => ({ ...finding, message: words.finding(finding) }))
  }))
  return {
    text: lines.join('\n'),
    json: { files, edits: listOpenEdits(context, edited) },
    needsDecision
  }
}
