import { quoteShellWord } from '../../../base/text/shell-word.ts'
import type { NewGrade } from '../../../class/new-grade.ts'
import { listExamRemarks } from '../../../class/results.ts'
import { type ClassGradeListener, type GradeTexts, gradeLearners } from '../../../class/use-cases/grade.ts'
import { describeIncompleteGrade } from '../../../grading/hand-in/hand-in.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { tellGradeProgress } from '../../grading/grade-progress.ts'
import { explainError, printResults, remarkOnEachLearner, toClassCall } from './common.ts'
import { formatFeedback } from './feedback.ts'

interface Options {
  readonly out: string
  readonly lab?: readonly string[]
  readonly feedback?: boolean
}

const describeGrade = (
  context: CliContext,
  { file, grade, document, study, report, findings }: NewGrade
): GradeTexts => {
  const words = context.messages.grade
  const remarks = [
    ...findings.map((finding) => words.finding(finding)),
    ...describeIncompleteGrade(context.messages, report)
  ]
  const line = remarks.length === 0 ? words.of(grade) : `${words.of(grade)}. ${remarks.join(' ')}`
  return {
    summary: `${line}\n  ${words.written({ file })}`,
    feedback: [formatFeedback(context, document, study), ...remarks].join('\n')
  }
}

export const createGradeListener = (context: CliContext): ClassGradeListener => {
  const { messages, paint, remark } = context
  return {
    describe: (grade) => describeGrade(context, grade),
    explain: (learner, error) => explainError(context, error, learner),
    onCopied: ({ student }, exam, file) => remark(`${student}: ${messages.class.exam.copied({ exam, file })}`),
    onTrouble: (learner, error, isLeft) => {
      remark(paint('warning', `${learner.student}: ${explainError(context, error, learner)}`))
      if (isLeft) remark(messages.class.copyLeft)
    },
    followExperiments: ({ student }) => {
      // Several learners are graded at once, so each line names its learner, and no line shows the steps.
      const job = { signal: context.job.signal, report: () => undefined }
      return tellGradeProgress({ ...context, job, remark: (text) => remark(`${student}: ${text}`) })
    },
    onDone: remarkOnEachLearner(context, (grade) => {
      if (grade === undefined) return messages.class.exam.notTaken
      const { summary, attempt, extraMinutes } = grade
      return [summary, ...(attempt ? listExamRemarks(attempt, extraMinutes, messages) : [])].join('\n  ')
    })
  }
}

/** Advises the command that makes a table of the grades in a folder. */
export const adviseGradebook = ({ messages }: CliContext, out: string, labIds: readonly string[]): string =>
  messages.class.nextGradebook([out, ...(labIds.length > 0 ? ['--lab', ...labIds] : [])].map(quoteShellWord).join(' '))

/** Runs `quorate class grade [LEARNER…] --out DIR`. */
export const run: CommandHandler<[string[], Options]> = async (context, names, { out, lab = [], feedback }) => {
  const request = { names, parts: lab, out, language: context, sendsFeedback: feedback }
  const { results, labIds } = await gradeLearners(toClassCall(context), request, createGradeListener(context))
  return printResults(context, results, adviseGradebook(context, out, labIds))
}
