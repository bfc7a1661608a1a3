// This module words challenges for both the terminal UI and the command line.

import { challengeKinds } from '../../course/challenge/kinds.ts'
import type { Language, Messages } from '../../i18n/messages.ts'
import { type ChallengeResult, findBestResults, listChallengeRuns } from '../../progress/journal/challenges.ts'
import { describeWorkspacesOfLab } from '../../progress/study/overview.ts'
import type { Study } from '../../progress/study/study.ts'

/** Adds to an outcome the help that the run has had. */
const withHelp = (outcome: string, { help, isCauseNamed }: ChallengeResult, { challenge }: Messages): string => {
  const helped = help === 0 ? outcome : challenge.results.helped({ outcome, help })
  return isCauseNamed ? challenge.results.causeNamed(helped) : helped
}

/** Returns a text such as "passed on Jan 4, 2027, help used once". */
export const describeResult = (result: ChallengeResult, { messages, locale }: Language): string => {
  const words = messages.challenge.results
  const format = new Intl.DateTimeFormat(locale, { dateStyle: 'medium' })
  const outcome = result.passedAt === undefined ? words.open : words.passed(format.format(new Date(result.passedAt)))
  return withHelp(outcome, result, messages)
}

/** Returns the title for the review of a run that has ended. */
export const describeEnd = (run: ChallengeResult, language: Language): string => {
  const { state, results } = language.messages.challenge
  return state({ ...run, result: run.passedAt ? describeResult(run, language) : results.givenUp })
}

/** Lists the best results of a lab's challenges. */
export const listLabResults = ({ whole }: Pick<Study, 'whole'>, lab: string): readonly ChallengeResult[] =>
  findBestResults(listChallengeRuns(whole.journal).filter((run) => run.lab === lab))

/** Returns one line for the list of labs. The line is empty if the learner has tried no challenge of the lab. */
const describeResults = (results: readonly ChallengeResult[], language: Language): string => {
  const words = language.messages.challenge
  const passedTasks = results.filter(({ task, passedAt }) => task && passedAt).length
  const ofWholeLab = challengeKinds
    .flatMap((kind) => results.filter((result) => result.kind === kind && !result.task))
    .map((result) => words.result({ kind: result.kind, result: describeResult(result, language) }))
  return [...(passedTasks > 0 ? [words.builtTasks(passedTasks)] : []), ...ofWholeLab].join(' · ')
}

/** Describes a result for the cell of a table. */
export const describeBriefly = (result: ChallengeResult, messages: Messages): string => {
  const { short } = messages.challenge
  return result.passedAt === undefined ? short.open : withHelp(short.passed, result, messages)
}

/** Returns the line below a lab in a list, with the results of its challenges, and its workspaces. */
export const describeLabWork = (study: Study, lab: string, language: Language): string =>
  [describeResults(listLabResults(study, lab), language), ...describeWorkspacesOfLab(study, lab, language.messages)]
    .filter(Boolean)
    .join(' · ')
