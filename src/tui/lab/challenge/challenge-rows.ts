import type { CheckResult } from '../../../checks/judge/outcome.ts'
import { divideSteps, findCheckToHelp, layOutHelp, listHelpSteps } from '../../../checks/wording/help-steps.ts'
import { layOutReview, type Review } from '../../../checks/wording/review-rows.ts'
import type { CourseLab } from '../../../course/course.ts'
import { fillPlaceholders } from '../../../course/variables.ts'
import type { Language } from '../../../i18n/messages.ts'
import { type ChallengeRun, findLastStep } from '../../../progress/journal/challenges.ts'
import type { Study } from '../../../progress/study/study.ts'
import type { MarkdownPage } from '../../../render/markdown/render.ts'
import { wrapText } from '../../../render/terminal/wrap.ts'
import { describeResult } from '../../../testbed/challenge/text.ts'
import { outcomeIcons } from '../../frame/theme.ts'
import type { CheckState } from '../useChecks.ts'

type Page = Pick<MarkdownPage, 'columns' | 'paint'>

/** These rows stand in place of the list of checks, while a repair has a mistake. */
export const drawHiddenMistake = (
  { result, doubtful }: CheckState,
  { messages }: Language,
  { columns, paint }: Page
): readonly string[] => {
  if (result === undefined) return []
  const { sign, tone } = outcomeIcons[result.outcome]
  const text = result.outcome === 'error' || doubtful ? messages.challenge.noAnswer : messages.challenge.somethingWrong
  return wrapText(paint.spoken ? text : `${sign} ${text}`, columns).map((row) => paint(tone, row))
}

/** The help with one check has the steps that the learner has got, and the next step. */
export interface CheckHelp extends ReturnType<typeof divideSteps> {
  readonly check: CheckResult
}

/** Finds the help with the selected check, or else with the first check that has a cause. */
export const findHelp = (
  { challenge: run, current: lab, values }: Pick<Study, 'challenge' | 'current' | 'values'>,
  results: readonly CheckResult[],
  selectedId: string | undefined,
  language: Language
): CheckHelp | undefined => {
  const check = run && (findCheckToHelp(run, results, ({ id }) => id === selectedId) ?? findCheckToHelp(run, results))
  if (check === undefined) return undefined
  const why = lab.checks.find(({ id }) => `${lab.id}.${id}` === check.id)?.why[language.locale]
  const steps = listHelpSteps(check, language, why && fillPlaceholders(why, values))
  return { check, ...divideSteps(steps, findLastStep(run, check.id)) }
}

/** @param outdatedNote stands in place of the cause and the next step, which an outdated result does not have */
export const drawHelpPage = (
  help: CheckHelp | undefined,
  { kind }: ChallengeRun,
  outdatedNote: string | undefined,
  { messages }: Language,
  { columns, paint }: Page
): readonly string[] => {
  const words = messages.challenge.inUi
  const quietly = (text: string): readonly string[] => wrapText(text, columns).map((row) => paint('quiet', row))
  if (help === undefined) return quietly(outdatedNote ?? words.nothingToTell)
  const { check, given, next } = help
  const shown = given.filter(({ step }) => step !== 'causes' || outdatedNote === undefined)
  return [
    ...(kind === 'repair' || next === undefined ? [] : [...wrapText(check.title, columns), '']),
    ...layOutHelp(shown, { messages, columns, paint, isPane: true }),
    '',
    ...quietly(outdatedNote ?? words.nextStep(next?.step ?? 'lesson'))
  ]
}

/** Draws the last page of a challenge: its result, what comes next, and the review. */
export const drawResult = (
  lab: CourseLab,
  run: ChallengeRun,
  review: Review | undefined,
  language: Language,
  page: MarkdownPage
): readonly string[] => {
  const { messages } = language
  const { columns, paint } = page
  const words = messages.challenge
  const onward = [...(lab.repairs && run.passedAt && !run.task ? [words.inUi.offerRepair] : []), words.inUi.afterwards]
  return [
    ...wrapText(words.state({ ...run, result: describeResult(run, language) }), columns).map((row) =>
      paint(run.passedAt ? 'good' : 'strong', row)
    ),
    ...wrapText(messages.cli.sentences(onward), columns).map((row) => paint('accent', row)),
    ...(review ? layOutReview(review, { messages, columns, paint, isPane: true }) : [])
  ]
}
