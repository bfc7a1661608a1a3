import { callError } from '../../common/errors.ts'
import { type CourseLab, isOfQuestions } from '../../course/course.ts'
import { nextHint } from '../../course/lesson/hints.ts'
import { readLesson } from '../../course/lesson/lesson.ts'
import { Localization } from '../../course/localization.ts'
import { withOwnCommands } from '../../i18n/invocation.ts'
import { askForHelp, refuseHelpInExam } from '../../lab/actions/help.ts'
import { appendJournal } from '../../lab/store/journal.ts'
import { labToWorkOn, openStudy, requireTask } from '../../lab/study/study.ts'
import type { LabProgress } from '../../score/progress.ts'
import type { CommandHandler } from '../context.ts'

/** `quorate hint [LAB] [TASK]`: gives the next hint; without a task, for the first one that is not done. */
export const run: CommandHandler<[string | undefined, string | undefined]> = async (context, labId, taskId) => {
  const { messages, locale, paint, columns } = context
  const study = await openStudy(context.home, context.courseFolder)
  const lab = labToWorkOn(study, labId ?? study.current.id)
  refuseHelpInExam(study, lab)
  const at = study.progress.get(lab.id)
  const task = requireTask(lab, taskId ?? firstOpen(lab, at, study.challenge?.mistakes))
  const hint = nextHint(task, at?.hints[task.id] ?? 0, study.values, await readLesson(lab, locale), locale)
  if (hint === undefined) throw callError('hints-used-up', { task: task.id })
  await askForHelp(context.home, study, lab, 'hint')
  await appendJournal(context.home, { event: 'hint', lab: lab.id, task: task.id, rung: hint.rung })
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

/** The first task that is not done; if all are, the first one. @param mistakes of a repair, whose tasks come first */
const firstOpen = (lab: CourseLab, at: LabProgress | undefined, mistakes: readonly string[] = []): string => {
  const notPassed = lab.checks.filter(({ id }) => at?.checks[id] !== 'pass')
  const broken = notPassed.filter(({ id }) =>
    lab.mistakes.some(({ name, fails }) => mistakes.includes(name) && fails.includes(id))
  )
  const checks = broken.length > 0 ? broken : notPassed
  const open = isOfQuestions(lab) ? lab.quiz.filter(({ id }) => at?.understood.includes(id) !== true) : checks
  const task = lab.tasks.find(({ id }) => open.some((one) => one.task === id)) ?? lab.tasks[0]
  return task?.id ?? ''
}
