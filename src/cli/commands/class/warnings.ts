import { quoteShellWord } from '../../../base/text/shell-word.ts'
import type { ClassWarning } from '../../../class/room/warnings.ts'
import type { CliContext } from '../../context.ts'
import { explainError } from './common.ts'

export const describeWarning = (context: CliContext, warning: ClassWarning): string => {
  const texts = context.messages.class
  switch (warning.kind) {
    case 'no-scheduler':
      return texts.schedule.missing
    case 'old-copies':
      return texts.schedule.tooOld(warning)
    case 'exam-hangs':
      return texts.exam.hangs(warning)
    case 'exam-not-held':
      return texts.exam.notHeld(warning.exam)
    case 'exam-interrupted':
      return texts.exam.interrupted(warning.exam)
    case 'exam-only-on-server':
      return texts.exam.onlyOnServer(warning.exam)
    case 'wrong-adjustment':
      return explainError(context, warning.error)
    case 'disk-fills':
      return texts.room.diskFills(warning.disk)
    case 'damaged-attempt':
      return `${warning.learner.student}: ${explainError(context, warning.error, warning.learner)}`
    case 'unused-minutes': {
      const { student } = warning.learner
      return `${student}: ${texts.exam.tooLate({ ...warning, learner: quoteShellWord(student) })}`
    }
  }
}
