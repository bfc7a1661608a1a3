import { callError } from '../../common/errors.ts'
import type { CourseLab } from '../../course/course.ts'
import { nextHint } from '../../course/lesson/hints.ts'
import { readLesson } from '../../course/lesson/lesson.ts'
import { Localization } from '../../course/localization.ts'
import { withOwnCommands } from '../../i18n/invocation.ts'
import { openLearnerChecks } from '../../lab/actions/check.ts'
import { findTaskForHint, requireHelp, takeHint } from '../../lab/actions/help.ts'
import { withLab } from '../../lab/machines/session.ts'
import { labToWorkOn, openStudy, requireTask, type Study } from '../../lab/study/study.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { agreeToHelp } from '../course/help-price.ts'

/** Records the present results, so that counted help is not about a task that the learner has finished since the last check. */
const checkFirst = (context: CliContext, study: Study, lab: CourseLab): Promise<Study> =>
  withLab(context.lab, 'to-read', context.job, async (open) => {
    const checks = openLearnerChecks(context.lab, open, study, context.job, context.locale)
    try {
      await checks.note(await checks.run([lab], { ...context.job, locale: context.locale }))
    } finally {
      checks.close()
    }
    return openStudy(context.home, context.courseFolder)
  })

/** `quorate hint [LAB] [TASK]`: gives the next hint; without a task, for the first one that is not done. */
export const run: CommandHandler<[string | undefined, string | undefined]> = async (context, labId, taskId) => {
  const { messages, locale, paint, columns } = context
  const before = await openStudy(context.home, context.courseFolder)
  const lab = labToWorkOn(before, labId ?? before.current.id)
  requireHelp(before, lab)
  const study = before.challenge && taskId === undefined ? await checkFirst(context, before, lab) : before
  const at = study.progress.get(lab.id)
  const task = requireTask(lab, taskId ?? findTaskForHint(study, lab))
  const hint = nextHint(task, at?.hints[task.id] ?? 0, study.values, await readLesson(lab, locale), locale)
  if (hint === undefined) throw callError('hints-used-up', { task: task.id })
  if (!(await agreeToHelp(context, study, lab, 'hint'))) return 1
  await takeHint(context.home, study, lab, task.id, hint.rung)
  if (context.json) {
    context.printJson({ lab: lab.id, task: task.id, rung: hint.rung, of: hint.of, hint: hint.text })
  } else {
    const title = new Localization({ ...context, values: study.values }).text(task.title)
    const text = process.stdout.isTTY
      ? (await import('../../markdown/render.ts'))
          .renderMarkdown(hint.text, { columns, paint, longCode: 'whole' })
          .join('\n')
      : withOwnCommands(hint.text)
    context.print(`${paint('strong', messages.cli.hint(title, hint.rung, hint.of))}\n${text}`)
  }
  return 0
}
