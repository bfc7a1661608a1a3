import { isOfQuestions } from '../../course/course.ts'
import { isInExam } from '../../course/exam.ts'
import { Localization } from '../../course/localization.ts'
import { callError } from '../../errors.ts'
import { withLab } from '../../lab/machines/session.ts'
import { openChecker } from '../../lab/study/checker.ts'
import { findOwnTasks } from '../../lab/study/own-tasks.ts'
import type { LabProgress } from '../../lab/study/progress.ts'
import { lacksDefects, solveForLearner } from '../../lab/study/solve.ts'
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
  const localization = new Localization({ ...context, values: study.values })
  const titleOf = (id: string): string => localization.text(requireTask(lab, id).title)
  return withLab(context.lab, 'exclusively', context.job, async (open) => {
    // Its scripts would damage the learner's own cluster.
    if (await lacksDefects(open, lab, context.job.signal)) throw callError('other-cluster', { lab: lab.id })
    const checker = openChecker(open, study, context.locale)
    const findOwn = async (progress?: LabProgress): Promise<readonly string[]> => {
      const [result] = (await checker.check([lab], { settle: false, signal: context.job.signal })).labs
      return result === undefined ? [] : findOwnTasks(lab, result, progress)
    }
    try {
      // A learner who names a task wants its solution, done or not.
      const kept = only ? [] : await findOwn(study.progress.get(lab.id))
      for (const id of kept) context.remark(texts.kept(titleOf(id)))
      const forfeited = only ? [only] : lab.tasks.flatMap(({ id }) => (kept.includes(id) ? [] : id))
      if (
        sayForfeit(context, study, [lab], forfeited) &&
        context.interactive &&
        !(await confirm(context, texts.question))
      )
        return 1
      await noteOpened(context.home, study, lab)
      const solved = await solveForLearner(open, lab, study.values, context.job, {
        task,
        own: { tasks: kept, isIntact: async (id) => (await findOwn()).includes(id) },
        onTask: (id) => context.remark(texts.doing(titleOf(id)))
      })
      if (context.json) context.printJson({ lab: lab.id, solved, kept })
      else context.print(texts.done(lab.id))
      return 0
    } finally {
      checker.close()
    }
  })
}
