import { callError } from '../../../base/errors.ts'
import { readClassAttempt } from '../../../class/exam/attempt.ts'
import { findOffer } from '../../../class/exam/clock.ts'
import { findExamProcess } from '../../../class/exam/heartbeat.ts'
import { requireNamedLearners } from '../../../class/store.ts'
import type { CommandHandler } from '../../context.ts'
import { withClass } from './common.ts'

/** Runs `quorate class release [LEARNER…]`, which gives learners their own desks while others still take the exam. */
export const run: CommandHandler<[string[]]> = (context, names) =>
  withClass(context, async ({ open }) => {
    const { home, messages } = context
    const { exam } = open.register
    if (exam === undefined) throw callError('class-no-exam-held', {})
    const released: string[] = []
    for (const learner of requireNamedLearners(open.register, names).filter(({ seat }) => seat.exam === exam)) {
      const attempt = await readClassAttempt(home, learner, exam)
      if (attempt?.stoppedAt !== undefined && findOffer(attempt) === undefined) released.push(learner.student)
      else if (names.length > 0) throw callError('class-exam-not-ended', { exam, name: learner.student })
    }
    await open.change(({ learners }) => ({
      learners: learners.map((learner) =>
        released.includes(learner.student) ? { ...learner, isReleased: true } : learner
      )
    }))
    const texts = messages.class.release
    const next = (await findExamProcess(home)) === undefined ? [texts.next(exam)] : []
    if (context.json) context.printJson({ exam, released })
    else context.print(released.length === 0 ? texts.nobody : messages.cli.sentences([texts.done(released), ...next]))
    return 0
  })
