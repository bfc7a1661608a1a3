// `lint --submissions` shows what a course would do to grades that are handed in, before the course is sent out.

import { stripControl } from '../../base/text/control.ts'
import { findTopWeight } from '../../grading/finding.ts'
import { isOpenEdit } from '../../grading/gradebook/decisions.ts'
import { loadExceptions } from '../../grading/gradebook/exceptions.ts'
import { buildGradebook } from '../../grading/gradebook/gradebook.ts'
import { withInputs } from '../../grading/gradebook/inputs.ts'
import { groupNotes } from '../../grading/report/words.ts'
import { loadGradingContext } from '../../grading/scoring/grading-context.ts'
import type { SubmissionFinding } from '../../i18n/subjects/submission-finding.ts'
import { listTitledParts } from '../../progress/score/parts.ts'
import type { CliContext } from '../context.ts'
import { formatFindings, formatOpenEdits, gradeFiles, listOpenEdits } from './submissions.ts'

const aboutEdits: readonly SubmissionFinding['code'][] = [
  'edited-item',
  'updated',
  'points-changed',
  'other-values',
  'other-total',
  'earlier-checks'
]

/** A file that is not graded by its own course shows nothing about an edit. That must not look like "no change". */
const isUnusable = ({ code }: SubmissionFinding): boolean => code === 'refused' || code === 'other-course'

export const lintSubmissions = async (
  context: CliContext,
  paths: readonly string[],
  adjustments: string | undefined
) => {
  const { home, courseFolder, messages, locale, paint } = context
  const grading = await loadGradingContext(home, courseFolder, messages, locale)
  const exceptions = await loadExceptions(context, grading, adjustments, undefined)
  const graded = await withInputs(paths, [adjustments ?? []].flat(), (inputs) =>
    gradeFiles(context, inputs, exceptions, true)
  )
  const parts = listTitledParts(grading.course, context)
  const scope = { ...grading.course.file.grading, parts, adjustments: exceptions.adjustments }
  const { judged } = buildGradebook(graded, undefined, scope)
  const only = (isShown: (finding: SubmissionFinding) => boolean) =>
    judged
      .map((file) => ({ ...file, findings: file.findings.filter(isShown) }))
      .filter(({ findings }) => findings.length > 0)
  const [edited, unusable] = [only(({ code }) => aboutEdits.includes(code)), only(isUnusable)]
  const held = only(isOpenEdit).length
  const changed = only(({ code }) => code === 'points-changed').length
  const words = messages.grade
  const lines = [
    ...unusable.flatMap((file) => formatFindings(context, file)),
    ...groupNotes(edited, messages).map(
      ({ about, text }) => `${stripControl(about)}: ${paint('quiet', words.weights.note)}: ${stripControl(text)}`
    ),
    ...formatOpenEdits(context, edited),
    ...(held > 0 ? [words.edits.decide] : []),
    words.edits.lint({ files: judged.filter(({ kind }) => kind === 'graded').length, changed, held })
  ]
  const files = [...unusable, ...edited].map(({ file, findings }) => ({
    file,
    findings: findings.map((finding) => ({ ...finding, message: words.finding(finding) }))
  }))
  return {
    text: lines.join('\n'),
    json: { files, edits: listOpenEdits(context, edited) },
    needsDecision: held > 0 || unusable.some(({ findings }) => findTopWeight(findings) !== 'note')
  }
}
