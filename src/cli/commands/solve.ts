import { callError } from '../../common/errors.ts'
import { isOfQuestions } from '../../course/course.ts'
import { isInExam } from '../../course/grading/exam.ts'
import { Localization } from '../../course/localization.ts'
import { labToWorkOn, openStudy, requireTask } from '../../lab/study/study.ts'
import type { CommandHandler } from '../context.ts'
import { askAndChange } from '../machines/change.ts'

/** `quorate solve LAB [TASK]`: applies the reference solution, and records that it was not the learner's work. */
export const run: CommandHandler<[string, string | undefined]> = async (context, labId, task) => {
  const texts = context.messages.cli.solve
  const study = await openStudy(context.home, context.courseFolder)
  const lab = labToWorkOn(study, labId)
  if (isOfQuestions(lab)) throw callError('nothing-to-solve', { lab: lab.id })
  if (isInExam(study.course, lab.id)) throw callError('exam-no-help', { lab: lab.id })
  if (study.challenge) throw callError('challenge-no-solution', {})
  const only = task && requireTask(lab, task).id
  const result = await askAndChange(context, { kind: 'solve', lab: lab.id, task: only })
  if (result === undefined) return 1
  const localization = new Localization({ ...context, values: study.values })
  const kept = only ? [] : lab.tasks.filter(({ id }) => !result.plan.solving[0]?.tasks.includes(id))
  for (const { title } of kept) context.remark(texts.kept(localization.text(title)))
  if (context.json) context.printJson({ lab: lab.id, solved: result.solved, kept: kept.map(({ id }) => id) })
  else context.print(texts.done(lab.id))
  return 0
}
