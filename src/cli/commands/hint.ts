import { callError } from '../../base/errors.ts'
import { findNextHint } from '../../course/lesson/hints.ts'
import { readLesson } from '../../course/lesson/lesson.ts'
import { findVariantChoice, selectVariant } from '../../course/lesson/variants.ts'
import { Localization } from '../../course/localization.ts'
import { withOwnCommands } from '../../i18n/invocation.ts'
import { loadReading } from '../../progress/store/reading.ts'
import { openStudy, requireLabToWorkOn, requireTask } from '../../progress/study/study.ts'
import { findTaskForHint, offerHint, requireHelp } from '../../testbed/actions/help.ts'
import type { CommandHandler } from '../context.ts'
import { acceptHelp } from '../course/help-price.ts'

/** Runs `quorate hint [LAB] [TASK]`, which gives the next hint. The default is the first task that is not done. */
export const run: CommandHandler<[string | undefined, string | undefined]> = async (context, labId, taskId) => {
  const { messages, locale, paint, columns } = context
  const study = await openStudy(context.home, context.courseFolder)
  const lab = requireLabToWorkOn(study, labId ?? study.current.id)
  requireHelp(study, lab)
  if (study.challenge)
    return (await import('../challenge/help.ts')).giveNextStep(context, study, taskId && requireTask(lab, taskId).id)
  const at = study.progress.get(lab.id)
  const task = requireTask(lab, taskId ?? findTaskForHint(study, lab))
  const lesson = await readLesson(lab, locale)
  const { shown } = findVariantChoice(lesson, (await loadReading(context.home)).variants)
  const hint = findNextHint(task, at?.hints[task.id] ?? 0, study.values, selectVariant(lesson, shown), locale)
  if (hint === undefined) throw callError('hints-used-up', { task: task.id })
  const offer = await offerHint(context.home, study, { lab, task: task.id, rung: hint.rung }, messages)
  if (!(await acceptHelp(context, offer))) return 1
  if (context.json) {
    context.printJson({ lab: lab.id, task: task.id, rung: hint.rung, of: hint.of, hint: hint.text })
  } else {
    const title = new Localization({ ...context, values: study.values }).text(task.title)
    const text = process.stdout.isTTY
      ? (await import('../../render/markdown/render.ts'))
          .renderMarkdown(hint.text, { columns, paint, longCode: 'whole' })
          .join('\n')
      : withOwnCommands(hint.text)
    context.print(`${paint('strong', messages.cli.hint(title, hint.rung, hint.of))}\n${text}`)
  }
  return 0
}
