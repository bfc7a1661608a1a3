import { layOutReview, type Review } from '../../failure/review-rows.ts'
import { describeEnd } from '../../lab/challenge/text.ts'
import { type ChallengeRun, findChallengeRun, summarizeRun } from '../../lab/store/challenges.ts'
import type { Home } from '../../lab/store/home.ts'
import { readAllLines } from '../../lab/store/journal.ts'
import { readOpenWorkspace } from '../../lab/store/manifest.ts'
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
