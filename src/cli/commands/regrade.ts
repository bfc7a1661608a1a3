import type { ComparedSubmission } from '../../grade/compare.ts'
import { weightOf } from '../../grade/finding.ts'
import type { GradeDocument } from '../../grade/report/document.ts'
import { documentIn, jsonIn } from '../../grade/report/packed.ts'
import type { Messages } from '../../i18n/messages.ts'
import { wrapText } from '../../terminal/wrap.ts'
import { stripControl } from '../../text/control.ts'
import { withClassCourse } from '../class-course.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { gradeText } from '../grade-text.ts'
import { countSubmissions, findingLines, gradeFiles, isTroubled } from '../submissions.ts'

/**
 * `quorate regrade FILE…`: grades submissions again, from their evidence and with the instructor's own course, and reports
 * contradictions in them.
 */
export const run: CommandHandler<[string[]]> = async (context, paths) => {
  const { messages, columns, paint } = context
  const judged = await gradeFiles(withClassCourse(context), paths, { others: [], isBrief: false })
  if (context.json) await context.printParts(jsonParts(judged, messages))
  else {
    for (const one of judged) context.print(`${textOf(context, one)}\n`)
    context.print(messages.grade.sum(countSubmissions(judged)))
    context.print(
      `\n${wrapText(messages.grade.proof, columns)
        .map((row) => paint('quiet', row))
        .join('\n')}`
    )
  }
  return judged.some(isTroubled) ? 1 : 0
}

/** The document of `--json`, a submission at a time: that of a large class is longer than a text may be. */
const jsonParts = function* (judged: readonly ComparedSubmission[], messages: Messages): Generator<string, void> {
  yield '{"version":1,"submissions":['
  for (const [index, one] of judged.entries()) yield `${index === 0 ? '' : ','}${jsonOf(one, messages)}`
  yield `],"proof":${JSON.stringify(messages.grade.proof)}}\n`
}

const jsonOf = (one: ComparedSubmission, messages: Messages): string => {
  const findings = one.findings.map((finding) => ({
    ...finding,
    weight: weightOf(finding),
    message: messages.grade.finding(finding)
  }))
  const head = { file: one.file, findings, ...(one.kind === 'graded' ? { createdAt: one.regraded.createdAt } : {}) }
  const text = JSON.stringify(head)
  return one.kind === 'refused' || one.document === undefined
    ? text
    : `${text.slice(0, -1)},"grade":${jsonIn(one.document)}}`
}

/** Labs that were not handed in count towards the sum, but have no results to print. */
const handedInOnly = (document: GradeDocument, { findings }: ComparedSubmission): GradeDocument => {
  const missing = findings.flatMap((finding) => (finding.code === 'labs-missing' ? finding.labs : []))
  return { ...document, labs: document.labs.filter(({ id }) => !missing.includes(id)) }
}

const textOf = (context: CliContext, one: ComparedSubmission): string => {
  const { paint, messages } = context
  const findings = findingLines(context, one)
  if (one.kind === 'refused' || one.document === undefined) return findings.join('\n')
  return [
    paint('strong', `${stripControl(one.file)}  ${one.regraded.student}`),
    '',
    gradeText(context, handedInOnly(documentIn(one.document), one)),
    '',
    ...(findings.length === 0 ? [messages.grade.none] : findings)
  ].join('\n')
}
