import { stripControl } from '../../../base/text/control.ts'
import { changeClass, type LockedWork } from '../../../class/open.ts'
import {
  type Losses,
  type RemovalListener,
  removeClass,
  removeGradedExams,
  removeLearners
} from '../../../class/use-cases/remove.ts'
import { fitText } from '../../../render/terminal/cells.ts'
import type { CliContext, CommandHandler } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'
import { explainError, printResults, remarkOnEachLearner, remarkOnSchedule, toClassCall } from './common.ts'

const describeLosses = (
  { messages }: CliContext,
  { unfetched, ungraded, ungradedExams }: Losses
): readonly string[] => {
  const texts = messages.class.remove
  const withLabs = ungraded.map(
    ({ learner, labs }) => `${learner.student} (${fitText(stripControl(labs.join(' ')).replace(/\s+/g, ' '), 200)})`
  )
  return [
    ...(unfetched.length > 0 ? [texts.unfetched(unfetched.map(({ student }) => student).join(', '))] : []),
    ...(withLabs.length > 0 ? [texts.ungraded(withLabs.join(', '))] : []),
    ...ungradedExams.map(({ learner, exam }) => texts.ungradedExam({ name: learner.student, exam }))
  ]
}

const createListener = (context: CliContext, ask: (students: string[]) => string): RemovalListener => ({
  onFetching: () => context.remark(context.messages.class.fetching),
  confirm: (learners, losses) => {
    for (const text of describeLosses(context, losses)) context.remark(context.paint('warning', text))
    return confirm(context, ask(learners.map(({ student }) => student)))
  },
  onDone: remarkOnEachLearner(context, () => context.messages.class.remove.removed)
})

const runForExam = async (
  context: CliContext,
  work: LockedWork,
  names: readonly string[],
  exam: string
): Promise<number> => {
  const texts = context.messages.class
  const results = await removeGradedExams(work, names, exam, {
    confirm: () => confirm(context, texts.remove.exam(exam)),
    onDone: remarkOnEachLearner(context, (wasTaken) => (wasTaken ? texts.remove.examRemoved : texts.exam.notTaken))
  })
  return results === undefined ? 1 : printResults(context, results)
}

const runForClass = async (context: CliContext, work: LockedWork, mayForget: boolean): Promise<number> => {
  const texts = context.messages.class.remove
  const removed = await removeClass(work, mayForget, {
    ...createListener(context, ({ length }) => texts.all(length)),
    onStaying: (errors) => {
      for (const text of new Set(errors.map((error) => explainError(context, error)))) context.remark(text)
    },
    onScheduleStaying: (error) => remarkOnSchedule(context, error)
  })
  if (removed === undefined) return 1
  if (removed.forgotten !== '') context.remark(texts.forgotten(removed.forgotten))
  return printResults(context, removed.results, texts.archived(removed.archive))
}

/** Runs `quorate class remove [LEARNER…]`, which removes seats, or else the whole class. Fetched work is kept. */
export const run: CommandHandler<[string[], { readonly forget?: boolean; readonly exam?: string }]> = (
  context,
  names,
  { forget = false, exam }
) =>
  changeClass(toClassCall(context), async (work) => {
    if (exam !== undefined) return runForExam(context, work, names, exam)
    if (names.length === 0) return runForClass(context, work, forget)
    const results = await removeLearners(work, names, createListener(context, context.messages.class.remove.some))
    return results === undefined ? 1 : printResults(context, results)
  })
