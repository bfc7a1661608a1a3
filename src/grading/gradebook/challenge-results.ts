import { getChallengeName } from '../../course/challenge/kinds.ts'
import { type ChallengeResult, findBestResults } from '../../progress/journal/challenges.ts'
import type { Regraded } from '../scoring/regrade.ts'

interface Student {
  readonly files: readonly { readonly regraded: Pick<Regraded, 'challenges'> }[]
}

/** Every file has the whole journal, so the results come from all files, whichever labs they hand in. */
export const listChallengeResults = ({ files }: Student): readonly ChallengeResult[] =>
  findBestResults(files.flatMap(({ regraded }) => regraded.challenges ?? []))

/** Makes a column for each challenge that a student has tried, with a cell for each row. */
export const listChallengeColumns = (
  rows: readonly Student[]
): readonly { readonly name: string; readonly cells: readonly (ChallengeResult | undefined)[] }[] => {
  const results = rows.map(listChallengeResults)
  return [...new Set(results.flat().map(getChallengeName))].sort().map((name) => ({
    name,
    cells: results.map((own) => own.find((result) => getChallengeName(result) === name))
  }))
}
