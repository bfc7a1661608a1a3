import { withClass } from '../../../class/open.ts'
import { releaseLearners } from '../../../class/use-cases/release.ts'
import type { CommandHandler } from '../../context.ts'
import { toClassCall } from './common.ts'

/** Runs `quorate class release [LEARNER…]`, which gives learners their own desks while others still take the exam. */
export const run: CommandHandler<[string[]]> = (context, names) =>
  withClass(toClassCall(context), async (work) => {
    const { messages } = context
    const { exam, released, isHeld } = await releaseLearners(work, names)
    const texts = messages.class.release
    const next = isHeld ? [] : [texts.next(exam)]
    if (context.json) context.printJson({ exam, released })
    else context.print(released.length === 0 ? texts.nobody : messages.cli.sentences([texts.done(released), ...next]))
    return 0
  })
