// Prepares the seats for an exam, and gives them the whole course back after it.

import { openSeat } from '../../../class/acts.ts'
import { removeLeftCopies } from '../../../class/copies/place.ts'
import { readClassAttempt } from '../../../class/exam/attempt.ts'
import { findOffer } from '../../../class/exam/clock.ts'
import { retryFailed } from '../../../class/exam/retry.ts'
import { gradingLock } from '../../../class/locks.ts'
import { briefDesk } from '../../../class/seats/briefing.ts'
import { type Learner, withClassLock } from '../../../class/store.ts'
import type { ClassWork, Done } from '../../../class/work.ts'
import { acquireWhenFree } from '../../../lab/store/lock.ts'
import { pause } from '../../../runtime/pause.ts'
import type { CliContext } from '../../context.ts'
import { eachLearner, siteUpdater, waitingOf } from './common.ts'

export interface ExamWork extends ClassWork {
  readonly desksOnly?: boolean | undefined
}

/** An exam must not fail because the instructor has just run another command, such as the `class add` that calls it off. */
const inTurn = async <T>(context: CliContext, use: () => Promise<T>): Promise<T> => {
  const { home, lab } = context
  const waiting = waitingOf(context)
  // A grade would copy the controllers of the exam, and its feedback would tell answers. The lock of the class keeps the next away.
  const { release } = await acquireWhenFree(gradingLock(home), lab.command, waiting)
  return withClassLock(home, lab.command, () => release().then(use), waiting).finally(release)
}

/**
 * Gives the desks the course with or without the solutions of an exam. Its start also opens the seats.
 * @param only the ids of learners, where it is not for all
 */
export const switchTo = (
  context: CliContext,
  work: ExamWork,
  exam: string | undefined,
  only?: readonly string[]
): Promise<readonly Done<string>[]> =>
  inTurn(context, async () => {
    const { open } = work
    const texts = context.messages.class.exam
    await open.reload()
    await open.change({ exam })
    await removeLeftCopies(work)
    context.remark(exam === undefined ? texts.restoring : texts.withholding)
    const prepare = await siteUpdater(context, work)
    const learners = open.record.learners.filter(({ id, seat }) => seat.isReady && (only?.includes(id) ?? true))
    return eachLearner(context, work, learners, async (seat, learner) => {
      const { adjustments = [] } = await prepare(seat, learner)
      const attempt = exam === undefined ? undefined : await readClassAttempt(open.home, learner, exam)
      // A seat that is frozen for the saving stays so.
      const isLeft =
        attempt !== undefined &&
        ((attempt.stoppedAt !== undefined && findOffer(attempt) === undefined) ||
          (await seat.deskState()) === 'running')
      if (exam !== undefined && !isLeft) await openSeat(seat, work.desksOnly)
      if ((await seat.deskState()) === 'running') await briefDesk(open, seat, learner, adjustments)
      return exam === undefined ? texts.restored : texts.ready
    })
  })

export const failedIn = (results: readonly Done<string>[]): readonly Learner[] =>
  results.flatMap((done) => ('error' in done ? done.learner : []))

/** Tries the start again for learners who cannot begin without it, and names those for whom it keeps failing. */
export const startAgain = async (
  context: CliContext,
  work: ExamWork,
  exam: string,
  failed: readonly Learner[],
  signal: AbortSignal
): Promise<void> => {
  const attempt = async (learners: readonly Learner[]): Promise<readonly Learner[]> => {
    const ids = learners.map(({ id }) => id)
    return failedIn(await switchTo(context, work, exam, ids))
  }
  const left = await retryFailed(failed, attempt, (milliseconds) => pause(milliseconds, signal))
  const names = left.map(({ student }) => student).join(', ')
  if (left.length > 0) context.remark(context.paint('bad', context.messages.class.exam.notReady({ names, exam })))
}
