// Moves the learners to the seats of an exam, and back to their own seats.

import type { AdjustmentsOf } from '../../../class/adjustments.ts'
import { removeLeftCopies } from '../../../class/copies/place.ts'
import { readAttemptOrError } from '../../../class/exam/attempt.ts'
import { isAtOtherSeat, moveToExamSeat, moveToOwnSeat } from '../../../class/exam/change-seat.ts'
import { findWantedSeat } from '../../../class/exam/clock.ts'
import { gradingLock } from '../../../class/locks.ts'
import { type Learner, withClassLock } from '../../../class/store.ts'
import type { ClassWork, Done } from '../../../class/work.ts'
import { QuorateError } from '../../../common/errors.ts'
import type { ScheduledExam } from '../../../course/schema/course.ts'
import { isExcused } from '../../../grade/gradebook/adjustments.ts'
import { acquireWhenFree } from '../../../lab/store/lock.ts'
import type { CliContext } from '../../context.ts'
import { eachLearner, siteUpdater, waitingOf } from './common.ts'

export interface ExamWork extends ClassWork {
  readonly desksOnly?: boolean | undefined
}

/** Where learners have to go, by their ids. */
export type Moves = ReadonlyMap<string, 'exam' | 'own'>

/** The learners who are not at the seat where they belong. */
export const listMoves = async (
  { open }: ClassWork,
  exam: ScheduledExam,
  adjustmentsOf: AdjustmentsOf
): Promise<Moves> => {
  const moves = new Map<string, 'exam' | 'own'>()
  for (const learner of open.record.learners.filter(({ seat }) => seat.isReady || seat.exam !== undefined)) {
    const attempt = await readAttemptOrError(open.home, learner, exam.id)
    if (attempt instanceof QuorateError) continue
    // An earlier release may have begun this exam on the learner's own seat, where it has to be saved.
    if (attempt !== undefined && attempt.stoppedAt === undefined && learner.seat.exam === undefined) continue
    const wanted = findWantedSeat(exam, attempt, {
      now: Date.now(),
      isExcused: isExcused(adjustmentsOf(learner), exam.id)
    })
    if (wanted && isAtOtherSeat(learner, wanted === 'exam' ? exam.id : undefined)) moves.set(learner.id, wanted)
  }
  return moves
}

/** An exam must not fail because the instructor has just run another command, such as the `class add` that calls it off. */
const inTurn = async <T>(context: CliContext, use: () => Promise<T>): Promise<T> => {
  const { home, lab } = context
  const waiting = waitingOf(context)
  // A grade would copy the controllers of the exam, and its feedback would tell answers. The lock of the class keeps the next away.
  const { release } = await acquireWhenFree(gradingLock(home), lab.command, waiting)
  return withClassLock(home, lab.command, () => release().then(use), waiting).finally(release)
}

/** @param plan is asked when no other command changes the class */
export const moveLearners = (
  context: CliContext,
  work: ExamWork,
  exam: string,
  plan: () => Promise<Moves>
): Promise<readonly Done<string>[]> =>
  inTurn(context, async () => {
    const { open } = work
    const texts = context.messages.class.exam
    await open.change({ exam })
    await removeLeftCopies(work)
    const [prepare, moves] = [await siteUpdater(context, work), await plan()]
    const learners = open.record.learners.filter(({ id }) => moves.has(id))
    return eachLearner(context, work, learners, async (seat, learner) => {
      const building = { ...(await prepare(seat, learner)), isDeskOnly: work.desksOnly }
      const isReturning = moves.get(learner.id) === 'own'
      await (isReturning
        ? moveToOwnSeat(work, learner, exam, building)
        : moveToExamSeat(work, learner, exam, building, texts.deskCloses))
      return isReturning ? texts.restored : texts.ready
    })
  })

/** Gives all learners their own seats back, and ends the exam. @returns a result for each learner of the class */
export const endExam = async (context: CliContext, work: ExamWork, exam: string): Promise<readonly Done<string>[]> => {
  const { open } = work
  const away = async (): Promise<Moves> =>
    new Map(open.record.learners.flatMap((learner) => (isAtOtherSeat(learner, undefined) ? [[learner.id, 'own']] : [])))
  const moved = await moveLearners(context, work, exam, away)
  await open.change({ exam: undefined })
  return open.record.learners.map(
    (learner) => moved.find((done) => done.learner.id === learner.id) ?? { learner, result: '' }
  )
}

export const failedIn = (results: readonly Done<string>[]): readonly Learner[] =>
  results.flatMap((done) => ('error' in done ? done.learner : []))
