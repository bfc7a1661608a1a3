import { stripControl } from '../../base/text/control.ts'
import { dropUsualClassFindings } from '../../class/results.ts'
import { findTopWeight, getWeight } from '../../grading/finding.ts'
import { type ComparedSubmission, compareSubmissions } from '../../grading/gradebook/compare.ts'
import {
  applyDecisions,
  isOpenEdit,
  suggestDecisions,
  suggestEditDecisions
} from '../../grading/gradebook/decisions.ts'
import type { Exceptions } from '../../grading/gradebook/exceptions.ts'
import type { Inputs } from '../../grading/gradebook/inputs.ts'
import { gradeFilesInPool } from '../../grading/gradebook/pool.ts'
import type { CliContext } from '../context.ts'

/** Grades all files, and compares the files that are not rejected. `isBrief` leaves out why checks failed. */
export const gradeFiles = async (
  context: CliContext,
  inputs: Inputs,
  { find, decisions, edits }: Exceptions,
  isBrief: boolean
): Promise<readonly ComparedSubmission[]> => {
  const { report, signal } = context.job
  const { courseFolder, locale, lab } = context
  const onDone = (done: number): void => report({ step: 'regrade', done: done / inputs.files.length })
  const graded = await gradeFilesInPool(
    inputs,
    { program: lab.program, courseFolder, locale, isBrief, edits },
    signal,
    onDone
  )
  return dropUsualClassFindings(context.home, compareSubmissions(applyDecisions(graded, decisions), find))
}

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

/** Counts the graded submissions, the withheld submissions among them, and the refused submissions. */
export const countSubmissions = (all: readonly ComparedSubmission[]) => {
  const refused = all.filter(({ kind }) => kind === 'refused').length
  const withheld = all.filter(({ findings }) => findTopWeight(findings) === 'withheld').length
  return { graded: all.length - refused, withheld, refused }
}

/** A person has to look at a troubled submission before the grades are used. */
export const isTroubled = ({ findings }: ComparedSubmission): boolean =>
  findings.some((finding) => getWeight(finding) !== 'note' || finding.code === 'twice')
