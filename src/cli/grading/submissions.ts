import { stripControl } from '../../base/text/control.ts'
import { openClassRecords } from '../../class/results.ts'
import { getWeight } from '../../grading/finding.ts'
import type { ComparedSubmission } from '../../grading/gradebook/compare.ts'
import { isOpenEdit, suggestDecisions, suggestEditDecisions } from '../../grading/gradebook/decisions.ts'
import type { Marking } from '../../grading/gradebook/marking.ts'
import { loadGradingContext } from '../../grading/scoring/grading-context.ts'
import type { CliContext } from '../context.ts'

/** Loads the course of a call for grading, beside what the classes of its home know. */
export const beginMarking = async ({
  home,
  courseFolder,
  messages,
  locale,
  lab,
  job
}: CliContext): Promise<Marking> => ({
  grading: await loadGradingContext(home, courseFolder, messages, locale),
  classes: openClassRecords(home),
  program: lab.program,
  courseFolder,
  job
})

/** Formats the remarks on a submission, each after the name of the file. The suggested decisions follow. */
export const formatFindings = (
  { messages, paint }: Pick<CliContext, 'messages' | 'paint'>,
  submission: ComparedSubmission
): readonly string[] => {
  const { file, findings } = submission
  const tones = { refused: 'bad', withheld: 'warning', note: 'quiet' } as const
  const remarks = findings.map((finding) => {
    const weight = getWeight(finding)
    return `${stripControl(file)}: ${paint(tones[weight], messages.grade.weights[weight])}: ${stripControl(messages.grade.finding(finding))}`
  })
  return [...remarks, ...suggestDecisions(submission)]
}

/** Lists each edit that holds grades back, once for all its files, with the suggested decisions. */
export const listOpenEdits = ({ messages }: Pick<CliContext, 'messages'>, all: readonly ComparedSubmission[]) => {
  const open = all.flatMap(({ file, findings }) => findings.filter(isOpenEdit).map((finding) => ({ file, finding })))
  return [...Map.groupBy(open, ({ finding }) => messages.grade.finding(finding))].map(([message, same]) => ({
    message,
    files: same.map(({ file }) => file),
    lines: same.slice(0, 1).flatMap(({ finding }) => suggestEditDecisions(finding))
  }))
}

export const formatOpenEdits = (
  { messages, paint }: Pick<CliContext, 'messages' | 'paint'>,
  all: readonly ComparedSubmission[]
): readonly string[] =>
  listOpenEdits({ messages }, all).map(({ message, files, lines }) => {
    const { class: words, weights } = messages.grade
    const remark = `${words.files(files.length)}: ${paint('warning', weights.withheld)}: ${stripControl(message)}`
    return `${[remark, ...lines].join('\n')}\n`
  })

/** Says what to do with the suggested lines, if there are any. */
export const adviseOnDecisions = ({ messages }: CliContext, all: readonly ComparedSubmission[]): readonly string[] => {
  const hasEdits = all.some(({ findings }) => findings.some(isOpenEdit))
  if (hasEdits) return [messages.grade.edits.decide]
  return all.some((submission) => suggestDecisions(submission).length > 0) ? [messages.homework.decide] : []
}
