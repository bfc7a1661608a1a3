import { stripControl } from '../../base/text/control.ts'
import { nodeNames } from '../../base/topology.ts'
import { findExam, narrowCourseToExam } from '../../course/grading/exam.ts'
import { type FileContent, gradeSubmission, readSubmission } from '../../grading/gradebook/intake.ts'
import type { GradingContext } from '../../grading/scoring/regrade.ts'
import { formatFullReport, type TextContext } from '../check/check-text.ts'

/** The bar keeps a learner's text from looking like a line of the report. */
const quoted = (text: string): readonly string[] =>
  text.trim() === ''
    ? []
    : stripControl(text)
        .trimEnd()
        .split('\n')
        .map((line) => `  | ${line}`)

/** Formats the evidence in a submission: why checks failed, what experiments printed, and the configuration files. */
export const formatEvidence = async (
  context: TextContext,
  file: string,
  grading: GradingContext,
  content: FileContent
): Promise<string> => {
  const [result, submission] = [await gradeSubmission(file, grading, content), readSubmission(file, content)]
  if (result.kind === 'refused' || submission === undefined) return ''
  const words = context.messages.grade.evidence
  const heading = (text: string): readonly string[] => [
    '',
    context.paint('strong', stripControl(text).replace(/\s/g, ' '))
  ]
  const { workspaces = [] } = submission
  const files = [submission, ...workspaces].flatMap((workspace, index) =>
    nodeNames.flatMap((node) =>
      workspace.files[node].map(({ path, text }) => ({
        node,
        text,
        path: index === 0 ? path : `${path} (${workspace.labs.join(', ')})`
      }))
    )
  )
  return [
    ...heading(words.checks),
    ...result.regraded.works.map(({ exam, report, values }) => {
      const taken = findExam(grading.course, exam)
      const text = formatFullReport(
        context,
        report,
        (taken ? narrowCourseToExam(grading.course, taken) : grading.course).labs,
        values
      )
      return [...(exam ? heading(exam) : []), text].join('\n')
    }),
    ...submission.experiments.flatMap(({ check, steps }) => [
      ...heading(words.experiment(check)),
      ...steps.flatMap((results, index) =>
        results.flatMap((ran) => [`  ${words.step({ ...ran, step: index + 1 })}`, ...quoted(ran.printed)])
      )
    ]),
    ...[...Map.groupBy(files, ({ path, text }) => `${path}\n${text}`).values()].flatMap((equal) => [
      ...heading(`${equal.map(({ node }) => node).join(', ')}: ${equal[0]?.path}`),
      ...quoted(equal[0]?.text ?? '')
    ])
  ].join('\n')
}
