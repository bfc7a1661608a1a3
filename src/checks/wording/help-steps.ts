// A challenge gives help with a failed check in steps. Each step tells more of the failure than the step before.

import { type ChallengeKind, type HelpStep, helpSteps } from '../../course/challenge/kinds.ts'
import type { Language } from '../../i18n/messages.ts'
import { wrapText } from '../../render/terminal/wrap.ts'
import type { CheckResult } from '../judge/outcome.ts'
import { describeFailure, type FailureBlock } from './failure.ts'
import { nameNodes } from './quotations.ts'
import { type FailurePage, layOutFailure } from './rows.ts'
import { listNamedNodes, listRankedFindings } from './selection.ts'

/** In a build, work that is not begun on any controller has no cause. In a repair, a mistake can look the same. */
const hasCause = (kind: ChallengeKind, { outcome, missingOn, underWay }: CheckResult): boolean =>
  outcome === 'fail' || (outcome === 'not-yet' && !underWay && (kind === 'repair' || missingOn !== undefined))

/**
 * Finds the check that the next help is about. Help stays with its check, so that its steps lead to one cause.
 * @param isWanted selects the checks that the learner means. A repair ignores it, as the help would tell which fail
 */
export const findCheckToHelp = (
  { kind, lastSteps }: { readonly kind: ChallengeKind; readonly lastSteps: ReadonlyMap<string, HelpStep> },
  checks: readonly CheckResult[],
  isWanted?: (check: CheckResult) => boolean
): CheckResult | undefined => {
  const open = checks.filter((check) => hasCause(kind, check) && (kind === 'repair' || (isWanted?.(check) ?? true)))
  return open.find(({ id }) => lastSteps.has(id)) ?? open.find(({ outcome }) => outcome === 'fail') ?? open[0]
}

const isLook = (part: FailureBlock): boolean => part.kind === 'statements' && part.statements[0]?.label === 'look'

/** Finds the command with which the failure of a check sends the learner to look. */
export const findLookCommand = (check: CheckResult, language: Language): string | undefined =>
  describeFailure(check, language)
    .parts.filter(isLook)
    .flatMap((part) => (part.kind === 'statements' ? part.statements : []))[0]?.text

export interface ToldStep {
  readonly step: HelpStep
  readonly parts: readonly FailureBlock[]
}

/** Lists the steps that have something to tell, always including the cause. @param why why the check matters */
export const listHelpSteps = (check: CheckResult, language: Language, why?: string): readonly ToldStep[] => {
  const { messages } = language
  const { parts } = describeFailure(check, language)
  // A check can fail on all controllers because of a mistake on one controller.
  const named = listNamedNodes(listRankedFindings(check).find(({ rank }) => rank !== 'hint' && rank !== 'guess'))
  const nodes = named.length > 0 ? named : (check.missingOn ?? check.failedOn ?? [])
  const partsOf: Readonly<Record<HelpStep, readonly FailureBlock[]>> = {
    controller:
      nodes.length > 0 ? [{ kind: 'cause', text: messages.challenge.lookOn(nameNodes(nodes, messages)) }] : [],
    command: parts.filter(isLook),
    causes: [
      { kind: 'cause', text: messages.challenge.failingCheck(check.title) },
      ...parts,
      ...(why ? [{ kind: 'statements', statements: [{ label: 'why', text: why.trim() }] } as const] : [])
    ]
  }
  return helpSteps.flatMap((step) => (partsOf[step].length > 0 ? { step, parts: partsOf[step] } : []))
}

/** Divides the steps into the steps that the learner has got, and the next step. */
export const divideSteps = (
  steps: readonly ToldStep[],
  last: HelpStep | undefined
): { readonly given: readonly ToldStep[]; readonly next: ToldStep | undefined } => {
  const given = steps.filter(({ step }) => last !== undefined && helpSteps.indexOf(step) <= helpSteps.indexOf(last))
  return { given, next: steps[given.length] }
}

/** The cause names the controller and the command again, so it stands alone. */
export const layOutHelp = (steps: readonly ToldStep[], page: FailurePage): readonly string[] =>
  (steps.at(-1)?.step === 'causes' ? steps.slice(-1) : steps).flatMap(({ step, parts }, index) => [
    ...(index === 0 ? [] : ['']),
    ...wrapText(page.messages.challenge.stepTitle(step), page.columns).map((row) => page.paint('strong', row)),
    ...layOutFailure(parts, page)
  ])
