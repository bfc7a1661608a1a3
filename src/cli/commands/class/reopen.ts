import { minutesToContinue } from '../../../class/exam/clock.ts'
import { changeClass } from '../../../class/open.ts'
import { reopenExam } from '../../../class/use-cases/reopen.ts'
import type { CommandHandler } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'
import { parseNumberOption, toClassCall } from './common.ts'

interface Options {
  readonly minutes: string
  readonly reason: string
}

/** Runs `quorate class reopen EXAM LEARNER`, which lets one learner continue an exam that has ended. */
export const run: CommandHandler<[string, string, Options]> = (context, exam, name, options) =>
  changeClass(toClassCall(context), async (work) => {
    const { messages } = context
    const texts = messages.class.reopen
    const minutes = parseNumberOption('--minutes', options.minutes, 1, 1440)
    const reopened = await reopenExam(work, {
      exam,
      name,
      minutes,
      reason: options.reason,
      describeOffer: (isAtExam) => texts.told({ exam, minutes, within: minutesToContinue, isAtExam }),
      confirmFromStart: () => {
        context.remark(context.paint('warning', texts.fromStart))
        return confirm(context, texts.question)
      }
    })
    if (reopened === undefined) return 1
    const { learner, reopening, isHeld } = reopened
    const done = texts.done({ name: learner.student, minutes, within: minutesToContinue })
    if (context.json) context.printJson({ student: learner.student, exam, ...reopening, isHeld })
    else context.print(messages.cli.sentences([done, ...(isHeld ? [] : [texts.next(exam)])]))
    return 0
  })
