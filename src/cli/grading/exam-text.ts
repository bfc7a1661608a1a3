import { findPresentExam } from '../../lab/study/schedule.ts'
import type { Study } from '../../lab/study/study.ts'
import type { CliContext } from '../context.ts'

/** Says how much time is left during an exam. */
export const remarkOnExam = ({ messages, remark }: CliContext, study: Study): void => {
  const state = study.exam && findPresentExam(study, Date.now())
  if (state?.kind === 'running') remark(messages.exam.left(state.minutesLeft))
  if (state?.kind === 'over') remark(messages.exam.isOver)
}
