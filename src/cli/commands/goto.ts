import { type CourseLab, isOfQuestions } from '../../course/course.ts'
import { Localization } from '../../course/localization.ts'
import { withLab } from '../../lab/machines/session.ts'
import { refuseDuringDrill } from '../../lab/store/drill.ts'
import { goTo, labsToSolve, type OnSolve } from '../../lab/study/catch-up.ts'
import { labToWorkOn, noteOpened, openStudy, requireTask, type Study } from '../../lab/study/study.ts'
import { confirm } from '../confirm.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { sayForfeit } from '../forfeit.ts'

/** `quorate goto LAB`: brings the controllers to where a lab starts. */
export const run: CommandHandler<[string]> = async (context, labId) => {
  const study = await openStudy(context.home, context.courseFolder)
  return bringTo(context, study, labToWorkOn(study, labId))
}

/** Asks, then brings the controllers to where a lab starts. A lab of questions leaves them as they are. */
export const bringTo = async (context: CliContext, study: Study, lab: CourseLab): Promise<number> => {
  const texts = context.messages.cli.goto
  if (isOfQuestions(lab)) {
    await noteOpened(context.home, study, lab)
    if (context.json) context.printJson({ lab: lab.id })
    else context.print(context.messages.cli.questions.noControllers(lab.id))
    return 0
  }
  sayForfeit(context, study, await labsToSolve(context.home, study.course, lab))
  if (!(await confirm(context, texts.question(lab.id)))) return 1
  const localization = new Localization({ ...context, values: study.values })
  const onSolve: OnSolve = (solved, task) =>
    context.remark(texts.solving(solved.id, localization.text(requireTask(solved, task).title)))
  await refuseDuringDrill(context.home)
  await withLab(context.lab, 'to-replace', context.job, (open) => goTo(open, study, lab, context.job, onSolve))
  if (context.json) context.printJson({ lab: lab.id })
  else context.print(texts.done(lab.id))
  return 0
}
