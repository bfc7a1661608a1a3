// This module gives the instructor a temporary copy of a learner's testbed, or of a saved exam.

import { callError, type QuorateError } from '../../base/errors.ts'
import { acquireLock } from '../../progress/store/lock.ts'
import { readOpenWorkspace } from '../../progress/store/manifest.ts'
import type { Testbed } from '../../progress/store/testbed.ts'
import { listBegunExams, readClassAttempt } from '../exam/attempt.ts'
import { type Examine, Grader } from '../grade.ts'
import { type CallWork, createSeatLocker } from '../open.ts'
import { sendMessage } from '../seats/briefing.ts'
import { type ClassMember, getShellLock, withClassLock } from '../store.ts'
import { atSeat, shellTurn } from '../work.ts'

export interface CopyRequest<T> {
  readonly exam: string | undefined
  /** The learner reads this text before the homework is copied. */
  readonly announcement: string
  readonly onCopying: () => void
  /** The copy is used in spite of these errors. */
  readonly onTrouble: (error: QuorateError) => void
  readonly use: (copy: Testbed) => Promise<T>
}

export const withLearnerCopy = async <T>(work: CallWork, learner: ClassMember, request: CopyRequest<T>): Promise<T> => {
  const { home, command } = work
  const { exam } = request
  const begun = await listBegunExams(home, learner)
  const attempt = exam !== undefined && begun.includes(exam) ? await readClassAttempt(home, learner, exam) : undefined
  if (exam !== undefined && attempt === undefined)
    throw callError('class-exam-not-begun', { exam: exam.slice(0, 80), known: begun.join(', ') })
  const copier = new Grader(work, createSeatLocker(work), true, (_, error) => request.onTrouble(error), shellTurn)
  await using _lock = await acquireLock(getShellLock(home), command)
  return await withClassLock(home, command, async (releaseClass) => {
    await work.open.reload()
    request.onCopying()
    const use: Examine<T> = async (_, boot) => {
      // A shell may stay open for hours.
      await releaseClass()
      return boot(request.use)
    }
    return atSeat(work, learner.seat, async (seat) => {
      if (exam !== undefined && attempt !== undefined) return copier.exam(seat, learner, exam, attempt, use)
      await sendMessage(work.open, seat, learner, request.announcement)
      return copier.homework(seat, learner, readOpenWorkspace, use)
    })
  })
}
