import { layOutReview, type Review } from '../../checks/wording/review-rows.ts'
import { type ChallengeRun, findChallengeRun, summarizeRun } from '../../progress/journal/challenges.ts'
import { readAllLines } from '../../progress/journal/journal.ts'
import type { Home } from '../../progress/store/home.ts'
import { readOpenWorkspace } from '../../progress/store/manifest.ts'
import { describeEnd } from '../../testbed/challenge/text.ts'
import type { CliContext } from '../context.ts'

/** Reads the run of the challenge that is on the controllers. */
export const readOpenRun = async (home: Home): Promise<ChallengeRun | undefined> =>
  findChallengeRun(await readAllLines(home), await readOpenWorkspace(home))

/** Prints the result of a run that has ended, and its review. @returns the same information for `--json` */
export const printReview = (context: CliContext, run: ChallengeRun, review: Review): object => {
  const state = describeEnd(run, context)
  const rows = layOutReview(review, context)
  if (!context.json)
    context.print(
      [context.paint(run.passedAt ? 'good' : 'strong', state), ...rows, ...(rows.length > 0 ? [''] : [])].join('\n')
    )
  return { ...summarizeRun(run), ...review }
}
