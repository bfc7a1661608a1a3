// This module gives the steps of help in a challenge, for `hint` and `check --explain`.

import { callError } from '../../base/errors.ts'
import type { CheckReport, CheckResult } from '../../checks/judge/outcome.ts'
import { narrowReport } from '../../checks/judge/report.ts'
import {
  divideSteps,
  findCheckToHelp,
  layOutHelp,
  listHelpSteps,
  type ToldStep
} from '../../checks/wording/help-steps.ts'
import { helpSteps } from '../../course/challenge/kinds.ts'
import { Localization } from '../../course/localization.ts'
import { findLastStep } from '../../progress/journal/challenges.ts'
import type { Study } from '../../progress/study/study.ts'
import { createPaint } from '../../render/terminal/paint.ts'
import { type LearnerChecks, openLearnerChecks } from '../../testbed/actions/check.ts'
import { offerHelp } from '../../testbed/actions/help.ts'
import { withTestbed } from '../../testbed/machines/session.ts'
import type { CliContext } from '../context.ts'
import { acceptHelp } from '../course/help-price.ts'

export interface ExplainedCheck {
  readonly check: CheckResult
  readonly steps: readonly ToldStep[]
}

/** Finds the check that the help is about, and its cause. @returns undefined if the help has nothing to tell */
const explainOpenCheck = async (
  context: CliContext,
  { challenge: run, current: lab, values }: Study,
  checks: LearnerChecks,
  report: CheckReport,
  isWanted: (check: CheckResult) => boolean
): Promise<ExplainedCheck | undefined> => {
  const { id } = (run && findCheckToHelp(run, report.labs[0]?.checks ?? [], isWanted)) ?? {}
  if (id === undefined) return undefined
  const explained = await checks.explain({ report, began: Infinity }, narrowReport(report, id))
  const check = explained.labs[0]?.checks.find((other) => other.id === id)
  const why = lab.checks.find((definition) => `${lab.id}.${definition.id}` === id)?.why
  const localization = new Localization({ ...context, values })
  return check && { check, steps: listHelpSteps(check, context, why && localization.text(why)) }
}

/** Gives the cause of one check, for `check --explain`. @returns undefined without a cause or the learner's consent */
export const giveCause = async (
  context: CliContext,
  study: Study,
  checks: LearnerChecks,
  report: CheckReport,
  wantedId: string | undefined
): Promise<ExplainedCheck | undefined> => {
  const found = await explainOpenCheck(context, study, checks, report, ({ id }) => id === (wantedId ?? id))
  if (found === undefined) context.remark(context.messages.challenge.nothingToTell)
  const help = found && ({ kind: 'causes', check: found.check.id } as const)
  const offer = help && (await offerHelp(context.home, study, study.current, help, context.messages))
  return offer && (await acceptHelp(context, offer)) ? found : undefined
}

/** Runs the checks for `quorate hint` in a challenge, and gives the next step of help. @returns the exit code */
export const giveNextStep = async (context: CliContext, study: Study, task: string | undefined): Promise<number> => {
  const { current: lab, challenge: run } = study
  const { messages, locale, job } = context
  const found = await withTestbed(context.lab, 'to-read', job, async (open) => {
    using checks = openLearnerChecks(context.lab, open, study, job, locale)
    const checked = await checks.run([lab], { ...job, locale })
    // The results are noted first, so that they count as reached before the help.
    await checks.note(checked)
    return await explainOpenCheck(
      context,
      study,
      checks,
      checked.report,
      (check) => check.task === (task ?? check.task)
    )
  })
  if (found === undefined) throw callError('help-nothing-to-tell', {})
  const { check, steps } = found
  const { given, next } = divideSteps(steps, findLastStep(run, check.id))
  if (next === undefined) throw callError('help-used-up', {})
  const offer = await offerHelp(context.home, study, lab, { kind: next.step, check: check.id }, messages)
  if (!(await acceptHelp(context, offer))) return 1
  if (context.json) {
    const hint = layOutHelp([next], { messages, columns: 1000, paint: createPaint(false, true) }).join('\n')
    const isNamed = run?.kind !== 'repair' || next.step === 'causes'
    const place = isNamed && { task: check.task, check: check.id }
    context.printJson({ lab: lab.id, ...place, rung: helpSteps.indexOf(next.step) + 1, of: helpSteps.length, hint })
  } else {
    const onward = messages.challenge.onward[next.step === 'causes' ? 'lesson' : 'step']
    context.print([...layOutHelp([...given, next], context), '', context.paint('accent', onward)].join('\n'))
  }
  return 0
}
