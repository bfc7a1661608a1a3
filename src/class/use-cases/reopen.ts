import { callError } from '../../base/errors.ts'
import { stripControl } from '../../base/text/control.ts'
import { findHolder } from '../../progress/store/lock.ts'
import {
  changeClassAttempt,
  findAttemptError,
  isSettled,
  listBegunExams,
  type Reopening,
  readClassAttempt
} from '../exam/attempt.ts'
import { parkSeat } from '../exam/change-seat.ts'
import { refuseWhileGrading } from '../locks.ts'
import type { LockedWork } from '../open.ts'
import { loadRules, requireExam } from '../rules.ts'
import { sendMessage } from '../seats/briefing.ts'
import { type ClassMember, findSeat, getExamLock } from '../store.ts'
import { atSeat, requireLearner } from '../work.ts'

export interface ReopenRequest {
  readonly exam: string
  readonly name: string
  readonly minutes: number
  readonly reason: string
  /** This function gives the text that the learner reads. */
  readonly describeOffer: (isAtExam: boolean) => string
  /** This function is called if the seat of the exam is gone, so that the learner has to begin again. */
  readonly confirmFromStart: () => Promise<boolean>
}

export interface Reopened {
  readonly learner: ClassMember
  readonly reopening: Reopening
  /** This flag is false if no `class exam` runs, which would start the seat. */
  readonly isHeld: boolean
}

/** Lets one learner continue an exam that has ended. @returns undefined if the instructor declines */
export const reopenExam = async (work: LockedWork, request: ReopenRequest): Promise<Reopened | undefined> => {
  const { home } = work
  const { exam, name, minutes, reason } = request
  requireExam((await loadRules(work)).course, exam)
  const learner = requireLearner(work, name)
  await refuseWhileGrading(home, [learner])
  const held = work.open.register.exam
  if (held !== undefined && held !== exam) throw callError('exam-other-held', { exam: held })
  const attempt = await readClassAttempt(home, learner, exam)
  if (attempt === undefined)
    throw callError('class-exam-not-begun', { exam, known: (await listBegunExams(home, learner)).join(', ') })
  if (attempt.stoppedAt === undefined) throw callError('class-exam-running', { exam })
  if (!isSettled(attempt)) throw findAttemptError(exam, attempt)
  return atSeat(work, learner.seat, async (seat) => {
    const isSeatGone = findSeat(learner, exam)?.id !== (attempt.seat?.id ?? '')
    if (isSeatGone && !(await request.confirmFromStart())) return undefined
    const reopening = { at: new Date().toISOString(), minutes, reason: stripControl(reason).replace(/\s+/g, ' ') }
    const isAtExam = learner.seat.exam === exam
    const told = request.describeOffer(isAtExam)
    if (!(await sendMessage(work.open, seat, learner, told)) && isAtExam) await parkSeat(work, learner)
    await changeClassAttempt(home, learner, exam, { reopenings: [...(attempt.reopenings ?? []), reopening] })
    const isHeld = held === exam && (await findHolder(getExamLock(home))) !== undefined
    return { learner, reopening, isHeld }
  })
}
