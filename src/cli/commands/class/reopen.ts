import { callError } from '../../../base/errors.ts'
import { stripControl } from '../../../base/text/control.ts'
import {
  changeClassAttempt,
  findAttemptError,
  isSettled,
  listBegunExams,
  readClassAttempt
} from '../../../class/exam/attempt.ts'
import { parkSeat } from '../../../class/exam/change-seat.ts'
import { minutesToContinue } from '../../../class/exam/clock.ts'
import { refuseWhileGrading } from '../../../class/locks.ts'
import { sendMessage } from '../../../class/seats/briefing.ts'
import { findSeat, getExamLock } from '../../../class/store.ts'
import { atSeat } from '../../../class/work.ts'
import { findHolder } from '../../../progress/store/lock.ts'
import type { CommandHandler } from '../../context.ts'
import { confirm } from '../../output/confirm.ts'
import { changeClass, loadRules, parseNumberOption, requireExam, requireLearner } from './common.ts'

interface Options {
  readonly minutes: string
  readonly reason: string
}

/** Runs `quorate class reopen EXAM LEARNER`, which lets one learner continue an exam that has ended. */
export const run: CommandHandler<[string, string, Options]> = (context, exam, name, options) =>
  changeClass(context, async (work) => {
    const { home, messages } = context
    const texts = messages.class.reopen
    requireExam((await loadRules(context, work)).course, exam)
    const learner = requireLearner(work, name)
    await refuseWhileGrading(home, [learner])
    const minutes = parseNumberOption('--minutes', options.minutes, 0, 1, 1440)
    const held = work.open.register.exam
    if (held !== undefined && held !== exam) throw callError('exam-other-held', { exam: held })
    const attempt = await readClassAttempt(home, learner, exam)
    if (attempt === undefined)
      throw callError('class-exam-not-begun', { exam, known: (await listBegunExams(home, learner)).join(', ') })
    if (attempt.stoppedAt === undefined) throw callError('class-exam-running', { exam })
    if (!isSettled(attempt)) throw findAttemptError(exam, attempt)
    return atSeat(work, learner.seat, async (seat) => {
      if (findSeat(learner, exam)?.id !== (attempt.seat?.id ?? '')) {
        context.remark(context.paint('warning', texts.fromStart))
        if (!(await confirm(context, texts.question))) return 1
      }
      const reopening = {
        at: new Date().toISOString(),
        minutes,
        reason: stripControl(options.reason).replace(/\s+/g, ' ')
      }
      const isAtExam = learner.seat.exam === exam
      const told = texts.told({ exam, minutes, within: minutesToContinue, isAtExam })
      if (!(await sendMessage(work.open, seat, learner, told)) && isAtExam) await parkSeat(work, learner)
      await changeClassAttempt(home, learner, exam, { reopenings: [...(attempt.reopenings ?? []), reopening] })
      const isHeld = held === exam && (await findHolder(getExamLock(home))) !== undefined
      const done = texts.done({ name: learner.student, minutes, within: minutesToContinue })
      if (context.json) context.printJson({ student: learner.student, exam, ...reopening, isHeld })
      else context.print(messages.cli.sentences([done, ...(isHeld ? [] : [texts.next(exam)])]))
      return 0
    })
  })
