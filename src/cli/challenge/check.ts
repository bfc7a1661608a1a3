// What `check` adds at its end in a challenge.

import type { CheckReport } from '../../check/outcome.ts'
import { challengesOf } from '../../course/challenge/challenge.ts'
import { describeResult } from '../../lab/challenge/text.ts'
import type { Study } from '../../lab/study/study.ts'
import type { CliContext } from '../context.ts'
import { printMistakes, readMistakes, readOpenRun, summarizeRun } from './review.ts'

/** Says where the learner stands after a run of the checks. @returns the same for `--json` */
export const concludeCheck = async (context: CliContext, { current }: Study, report: CheckReport): Promise<object> => {
  const run = await readOpenRun(context.home)
  if (run === undefined) return {}
  const { paint, print, messages } = context
  const words = messages.challenge
  const isPassed = run.passedAt !== undefined
  const mistakes = isPassed ? await readMistakes(context, run) : []
  if (context.json) return { challenge: { ...summarizeRun(run), ...(mistakes.length > 0 && { mistakes }) } }
  print(`\n${paint(isPassed ? 'good' : 'strong', words.state({ ...run, result: describeResult(run, context) }))}`)
  await printMistakes(context, mistakes)
  const hasRepairs = challengesOf(current).some(({ kind }) => kind === 'repair')
  if (isPassed) print(paint('accent', [...(hasRepairs ? [words.nextRepair(run.lab)] : []), words.howToEnd].join('\n')))
  else print(paint('accent', report.outcome === 'pass' ? words.experimentsLeft : `${words.patience}\n${words.help}`))
  return {}
}
