// The words about a challenge, the same for the terminal UI and the command line.

import { challengeKinds } from '../../course/challenge/kinds.ts'
import type { CourseLab } from '../../course/course.ts'
import { mistakeScript } from '../../course/scripts.ts'
import { fill, type Values } from '../../course/variables.ts'
import type { Language } from '../../i18n/messages.ts'
import { readText } from '../../text/decode.ts'
import {
  type ChallengeResult,
  type ChallengeRun,
  findBestResults,
  hasMistake,
  listChallengeRuns
} from '../store/challenges.ts'
import { describeWorkspacesOf } from '../study/overview.ts'
import type { Study } from '../study/study.ts'

/** Such as "passed alone on Jan 4, 2027". */
export const describeResult = ({ help, passedAt }: ChallengeResult, { messages, locale }: Language): string => {
  const words = messages.challenge.results
  if (passedAt === undefined) return words.open(help)
  const date = new Intl.DateTimeFormat(locale, { dateStyle: 'medium' }).format(new Date(passedAt))
  return help === 0 ? words.alone(date) : words.helped({ help, date })
}

/** The best results of a lab's challenges. */
export const resultsOf = ({ whole }: Pick<Study, 'whole'>, lab: string): readonly ChallengeResult[] =>
  findBestResults(listChallengeRuns(whole.journal).filter((run) => run.lab === lab))

/** One line for the list of labs. Empty where the learner has tried no challenge of the lab. */
const describeResults = (results: readonly ChallengeResult[], language: Language): string => {
  const words = language.messages.challenge
  return challengeKinds
    .flatMap((kind) => results.filter((result) => result.kind === kind))
    .map((result) => words.result({ kind: result.kind, result: describeResult(result, language) }))
    .join(' · ')
}

export interface RevealedMistake {
  readonly name: string
  readonly on: readonly string[]
  /** The checks that it broke. */
  readonly checks: readonly { readonly id: string; readonly title: string; readonly why: string }[]
  /** Empty on a desk that has lost the script to an exam. */
  readonly script: string
}

const withoutPreamble = (script: string): string => script.replace(/^(#!.*|set -\w+( pipefail)?)\n+/gm, '').trim()

/** What a repair began with. */
export const revealMistakes = (
  lab: CourseLab,
  run: Pick<ChallengeRun, 'id' | 'mistakes'>,
  values: Values,
  { locale }: Language
): Promise<readonly RevealedMistake[]> =>
  Promise.all(
    lab.mistakes
      .filter(({ name }) => hasMistake(run, name))
      .map(async ({ name, on, fails }) => ({
        name,
        on,
        checks: lab.checks
          .filter(({ id }) => fails.includes(id))
          .map(({ id, title, why }) => ({
            id: `${lab.id}.${id}`,
            title: fill(title[locale], values),
            why: fill(why[locale], values).trim()
          })),
        script: fill(withoutPreamble(await readText(mistakeScript(lab, name)).catch(() => '')), values)
      }))
  )

/** As Markdown. */
export const describeMistakes = (mistakes: readonly RevealedMistake[], { messages }: Language): string =>
  mistakes
    .flatMap(({ on, checks, script }) => [
      `**${messages.challenge.whatItWas(messages.check.list(on))}**`,
      ...(script === '' ? [] : [`~~~~sh\n${script}\n~~~~`]),
      messages.challenge.broke,
      ...checks.map(({ title, why }) => `- **${title}**\n\n  ${why.replaceAll(/\s+/g, ' ')}`)
    ])
    .join('\n\n')

/** For the cell of a table. */
export const describeBriefly = (
  { help, passedAt }: ChallengeResult,
  { challenge: { short } }: Language['messages']
): string => (passedAt === undefined ? short.open : help === 0 ? short.alone : short.helped(help))

/** The line below a lab in a list: the results of its challenges, and its workspaces. */
export const describeLabWork = (study: Study, lab: string, language: Language): string =>
  [describeResults(resultsOf(study, lab), language), ...describeWorkspacesOf(study, lab, language.messages)]
    .filter(Boolean)
    .join(' · ')
