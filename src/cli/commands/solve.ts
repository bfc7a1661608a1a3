import { callError, exitCodeOf } from '../../base/errors.ts'
import { stripControl } from '../../base/text/control.ts'
import { type CourseLab, isOfQuestions } from '../../course/course.ts'
import { Localization } from '../../course/localization.ts'
import {
  openStudy,
  requireLabAtHand,
  requireOpenableLab,
  requireSolution,
  requireTask
} from '../../progress/study/study.ts'
import type { SolveEnd } from '../../testbed/rollback/solve-lab.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { askAndChange } from '../machines/change.ts'
import { switchForLab } from '../machines/switch.ts'
import { sayWrapped } from '../output/say.ts'

const describeFailure = (
  { messages, paint }: CliContext,
  localization: Localization,
  lab: CourseLab,
  end: SolveEnd
): readonly string[] => {
  const texts = messages.cli.solve
  if (end.kind === 'stopped') {
    const title = localization.text(requireTask(lab, end.task).title)
    return [paint('warning', texts.stopped(title)), `  ${stripControl(end.error.render(messages).message)}`]
  }
  const checks = end.kind === 'failed' ? end.checks : []
  const titles = checks.map(({ title }) => `  ${localization.text(title)}`)
  return [paint('warning', titles.length === 0 ? texts.unchecked : texts.failed), ...titles]
}

/**
 * Runs `quorate solve LAB [TASK] [--from-start]`, which applies the reference solution,
 * records that the result is not the learner's work, and says whether the checks pass.
 */
export const run: CommandHandler<[string, string | undefined, { readonly fromStart?: boolean }?]> = async (
  context,
  labId,
  task,
  { fromStart = false } = {}
) => {
  const texts = context.messages.cli.solve
  const before = await openStudy(context.home, context.courseFolder)
  // A mistyped name must not build a workspace, which takes minutes.
  const lab = (fromStart ? requireOpenableLab : requireLabAtHand)(before, labId)
  if (isOfQuestions(lab)) throw callError('nothing-to-solve', { lab: lab.id })
  requireSolution(before, lab.id)
  const only = task && requireTask(lab, task).id
  const study = await switchForLab(context, before, lab, fromStart)
  const result = await askAndChange(context, { kind: 'solve', lab: lab.id, task: only, fromStart })
  if (result?.solution === undefined) return 1
  const { solved, end } = result.solution
  const localization = new Localization({ ...context, values: study.values })
  const kept = only ? [] : lab.tasks.filter(({ id }) => !result.plan.solving.at(-1)?.tasks.includes(id))
  for (const { title } of kept) context.remark(texts.kept(localization.text(title)))
  if (context.json) {
    if (end.kind === 'stopped') throw end.error
    const failed = end.kind === 'failed' ? end.checks.map(({ id }) => `${lab.id}.${id}`) : []
    context.printJson({ lab: lab.id, solved, kept: kept.map(({ id }) => id), passed: end.kind === 'passed', failed })
    return end.kind === 'failed' ? 1 : 0
  }
  if (end.kind === 'passed' || end.kind === 'waiting') {
    context.print(texts[end.kind](lab.id))
    return 0
  }
  const call = [lab.id, ...(only ? [only] : [])].join(' ')
  const next = fromStart
    ? [texts.afterStart(lab.id)]
    : [texts.leftovers(lab.id), texts.offer(call, !context.interactive)]
  sayWrapped(context, ...describeFailure(context, localization, lab, end), ...next)
  // `--yes` was given for a command that rolls nothing back.
  if (!fromStart && context.interactive && !context.yes) return run(context, labId, task, { fromStart: true })
  return end.kind === 'stopped' ? exitCodeOf.environment : 1
}
