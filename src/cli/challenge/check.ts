import type { CheckReport } from '../../checks/judge/outcome.ts'
import { listLabChallenges } from '../../course/challenge/challenge.ts'
import { summarizeRun } from '../../progress/journal/challenges.ts'
import type { Study } from '../../progress/study/study.ts'
import { readReview } from '../../testbed/challenge/review.ts'
import { describeResult } from '../../testbed/challenge/text.ts'
import type { CliContext } from '../context.ts'
import { printReview, readOpenRun } from './review.ts'

/** Says where the learner stands after a run of the checks. @returns the same information for `--json` */
export const concludeCheck = async (context: CliContext, { current }: Study, report: CheckReport): Promise<object> => {
  const run = await readOpenRun(context.home)
  if (run === undefined) return {}
  const { paint, print, messages } = context
  const words = messages.challenge
  if (!context.json) print('')
  if (run.passedAt === undefined) {
    const state = paint('strong', words.state({ ...run, result: describeResult(run, context) }))
    const advice = report.outcome === 'pass' ? words.experimentsLeft : `${words.patience}\n${words.help}`
    if (!context.json) print(`${state}\n${paint('accent', advice)}`)
    return { challenge: summarizeRun(run) }
  }
  const challenge = printReview(context, run, await readReview(context, run, context))
  const hasRepairs = !run.task && listLabChallenges(current).some(({ kind }) => kind === 'repair')
  if (!context.json)
    print(paint('accent', [...(hasRepairs ? [words.nextRepair(run.lab)] : []), words.howToEnd].join('\n')))
  return { challenge }
}
