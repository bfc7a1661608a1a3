import { changeClass } from '../../../class/open.ts'
import { recoverLearners } from '../../../class/use-cases/recover.ts'
import type { CommandHandler } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'
import { printResults, remarkOnEachLearner, toClassCall } from './common.ts'

/** Runs `quorate class recover [LEARNER…]`, which gives learners a new desk with the work that was fetched last. */
export const run: CommandHandler<[string[]]> = (context, names) =>
  changeClass(toClassCall(context), async (work) => {
    const texts = context.messages.class.recover
    const time = new Intl.DateTimeFormat(context.locale, { dateStyle: 'medium', timeStyle: 'short' })
    const results = await recoverLearners(work, names, {
      onPlanned: ({ learner, isLost, fetchedAt }) =>
        context.remark(texts.plan({ name: learner.student, isLost, at: fetchedAt && time.format(fetchedAt) })),
      confirm: () => confirm(context, texts.question),
      onDone: remarkOnEachLearner(context, ({ isKept, lab, machine }) =>
        isKept ? texts.kept : texts.moved({ lab, server: machine.name })
      )
    })
    return results === undefined ? 1 : printResults(context, results, results.length === 0 ? texts.nobody : texts.next)
  })
