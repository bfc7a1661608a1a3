import { isOfQuestions } from '../../course/course.ts'
import { isInExam } from '../../course/exam.ts'
import { Localization } from '../../course/localization.ts'
import { callError } from '../../errors.ts'
import { withLab } from '../../lab/machines/session.ts'
import { readRecord } from '../../lab/store/record.ts'
import { solveForLearner } from '../../lab/study/solve.ts'
import { labToWorkOn, noteOpened, openStudy, requireTask } from '../../lab/study/study.ts'
import { confirm } from '../confirm.ts'
import type { CommandHandler } from '../context.ts'
import { sayForfeit } from '../forfeit.ts'

/** `quorate solve LAB [TASK]`: applies the reference solution, and records that it was not the learner's work. */
export const run: CommandHandler<[string, string | undefined]> = async (context, labId, task) => {
  const texts = context.messages.cli.solve
  const study = await openStudy(context.home, context.courseFolder)
  const lab = labToWorkOn(study, labId)
  if (isOfQuestions(lab)) throw callError('nothing-to-solve', { lab: lab.id })
  if (isInExam(study.course, lab.id)) throw callError('exam-no-help', { lab: lab.id })
  const only = task && requireTask(lab, task).id
  // Without controllers nothing is solved, so nothing is lost.
  const isCostly = (await readRecord(context.home)) !== undefined && sayForfeit(context, study, [lab], only)
  if (isCostly && context.interactive && !(await confirm(context, texts.question))) return 1
  const localization = new Localization({ ...context, values: study.values })
  const tasks = await withLab(context.lab, 'exclusively', context.job, async (open) => {
    await noteOpened(context.home, study, lab)
    return solveForLearner(open, lab, study.values, context.job, {
      task,
      onTask: (id) => context.remark(texts.doing(localization.text(requireTask(lab, id).title)))
    })
  })
  if (context.json) context.printJson({ lab: lab.id, solved: tasks })
  else context.print(texts.done(lab.id))
  return 0
}
