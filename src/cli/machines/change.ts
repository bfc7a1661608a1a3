import { stripControl } from '../../base/text/control.ts'
import { Localization } from '../../course/localization.ts'
import { requireTask } from '../../progress/study/study.ts'
import { type ChangeHooks, type ChangeResult, performChange, previewChange } from '../../testbed/rollback/change.ts'
import { type ChangePlan, type ChangeRequest, changesNothing } from '../../testbed/rollback/plan.ts'
import { describeChange } from '../../testbed/rollback/question.ts'
import type { CliContext } from '../context.ts'
import { confirm } from '../output/confirm.ts'
import { sayWrapped } from '../output/say.ts'

/** The learner has said no. */
class Declined extends Error {}

/**
 * Says what a change of the controllers loses, asks, and performs the change.
 * @returns undefined if the learner declines
 */
export const askAndChange = async (
  context: CliContext,
  request: ChangeRequest
): Promise<(ChangeResult & { readonly plan: ChangePlan }) | undefined> => {
  const { messages, job, paint, interactive } = context
  const plan = await previewChange(context.lab, request, job)
  const { lines, question } = describeChange(plan, context)
  sayWrapped(context, ...lines)
  // Scripts call `solve` without `--yes`.
  const onlySolves = request.kind === 'solve' && !request.fromStart
  const mayAsk = !onlySolves || (interactive && !changesNothing(plan))
  if (mayAsk && !(await confirm(context, question))) return undefined
  const localization = new Localization({ ...context, values: plan.study.values })
  const hooks: ChangeHooks = {
    onSolve: (lab, task) => {
      const title = localization.text(requireTask(lab, task).title)
      context.remark(
        request.kind === 'solve' && request.lab === lab.id
          ? messages.cli.solve.doing(title)
          : messages.cli.goto.solving(lab.id, title)
      )
    },
    onUnsaved: async (reason) => {
      // `rebuild --json` promises a snapshot.
      if (request.kind === 'rebuild' && context.yes) throw reason
      sayWrapped(context, messages.rollback.unsaved(stripControl(reason.render(messages).message)))
      if (mayAsk && !(await confirm(context, messages.rollback.questions.unsaved))) throw new Declined()
    }
  }
  try {
    const result = await performChange(context.lab, plan, job, hooks)
    if (result.broken.length > 0) context.remark(paint('warning', messages.rollback.broken(result.broken)))
    return { ...result, plan }
  } catch (error) {
    if (error instanceof Declined) return undefined
    throw error
  }
}
