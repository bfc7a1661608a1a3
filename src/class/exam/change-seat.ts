// This module moves a learner between the own seat and the seat of an exam. Both have the same port and bridges, so
// only one seat runs. Each move can be repeated after an interruption.

import { environmentError, QuorateError } from '../../base/errors.ts'
import { findAttempts } from '../../progress/journal/attempts.ts'
import { readAllLines, readJournalText } from '../../progress/journal/journal.ts'
import { type Building, buildSeat, closeSeat, fetchWork, noteOpening, openSeat } from '../acts.ts'
import { createCredentials, createId } from '../enrol.ts'
import { briefDesk, tellTerminals } from '../seats/briefing.ts'
import { copyHome } from '../seats/home-copy.ts'
import type { SeatOnMachine } from '../seats/seat.ts'
import { type ClassMember, findSeat, listSeats, locateFetchedDesk, requireNamedLearners, type Seat } from '../store.ts'
import { atSeat, type ClassWork } from '../work.ts'
import { type ClassAttempt, locateExamHome, readClassAttempt } from './attempt.ts'
import { countSittings, findOffer } from './clock.ts'

/** Ignores the failures of a desk that its learner may have wrecked. Such a desk must not keep anybody from an exam. */
const skipFailure = (error: unknown): void => {
  if (!(error instanceof QuorateError && ['class-script-failed', 'class-journal-lost'].includes(error.code)))
    throw error
}

/** Tells whether the learner has to be moved. `exam` is undefined for the learner's own seat. */
export const isAtOtherSeat = ({ seat }: ClassMember, exam: string | undefined): boolean =>
  seat.exam !== exam || seat.parked !== undefined || (exam !== undefined && !seat.isReady)

const park = (seat: Seat, { password }: ClassMember): Seat => ({ ...seat, parked: seat.parked ?? { password } })

/** Changes only the register. @returns the learner at the next seat */
const registerSeatChange = async ({ open }: ClassWork, learner: ClassMember, next: Seat): Promise<ClassMember> => {
  await open.changeLearner(learner, (now) => {
    const otherSeats = listSeats(now).flatMap((seat) => (seat.id === next.id ? [] : park(seat, now)))
    return { seat: next, otherSeats }
  })
  return requireNamedLearners(open.register, [learner.student])[0] ?? learner
}

/** Marks an exam's seat that is switched off, so that `class exam` starts the seat again for a reopened exam. */
export const parkSeat = ({ open }: ClassWork, learner: ClassMember): Promise<void> =>
  open.changeLearner(learner, (now) => ({ seat: park(now.seat, now) }))

/** Starts a desk that the learner comes back to. */
const wakeDesk = async (seat: SeatOnMachine, learner: ClassMember): Promise<void> => {
  await seat.start()
  const { parked } = learner.seat
  if (parked !== undefined && parked.password !== learner.password) await seat.setPassword(learner.password)
}

const noteArrival = ({ open }: ClassWork, learner: ClassMember): Promise<void> =>
  open.changeLearner(learner, ({ seat }) => ({ seat: { ...seat, parked: undefined }, isReleased: undefined }))

/**
 * Switches the learner's own seat off, and opens a seat on which the learner has never run anything.
 * @param notice tells the learner why the connection ends
 */
export const moveToExamSeat = async (
  work: ClassWork,
  before: ClassMember,
  exam: string,
  building: Omit<Building, 'lowLevel'>,
  notice: string
): Promise<void> => {
  const { open } = work
  const own = findSeat(before, undefined) ?? before.seat
  if (before.seat.exam !== exam)
    await atSeat(work, before.seat, async (seat) => {
      if ((await seat.deskState()) === 'running') await tellTerminals(seat, notice).catch(skipFailure)
      await closeSeat(work, seat, before).catch(skipFailure)
    })
  const known = findSeat(before, exam)
  const next = known ?? {
    ...own,
    id: createId(),
    ...(await createCredentials()),
    isReady: false,
    parked: undefined,
    exam
  }
  // The seat of a reopened exam may have been removed. The new desk then has to know of the earlier sittings.
  if (known === undefined)
    await copyHome(locateExamHome(open.home, before, exam), locateFetchedDesk(open.home, { ...before, seat: next }))
  const learner = await registerSeatChange(work, before, next)
  await atSeat(work, next, async (seat) => {
    if (!next.isReady) {
      const lowLevel = await atSeat(work, own, (ownSeat) => ownSeat.readLowLevel())
      return buildSeat(work, seat, learner, { ...building, lowLevel })
    }
    await noteOpening(work, learner)
    await wakeDesk(seat, learner)
    // The briefing comes first, because the desk keeps the controllers of an ended exam switched off.
    await briefDesk(open, seat, learner, building.adjustments ?? [])
    await openSeat(seat, building.isDeskOnly)
  })
  await noteArrival(work, learner)
}

/** Removes the seat of an exam that the learner has left. */
export const removeExamSeat = async (work: ClassWork, learner: ClassMember, exam: string): Promise<void> => {
  const left = learner.otherSeats?.find((seat) => seat.exam === exam)
  if (left === undefined) return
  await atSeat(work, left, (seat) => seat.remove(left.networks === learner.seat.networks))
  await work.open.changeLearner(learner, ({ otherSeats }) => ({
    otherSeats: otherSeats?.filter(({ id }) => id !== left.id)
  }))
}

/** Asks the desk whether a sitting has begun, because the instructor's machine may have slept through all of it. */
const closeExamSeat = async (
  work: ClassWork,
  seat: SeatOnMachine,
  learner: ClassMember,
  exam: string,
  attempt: ClassAttempt | undefined
): Promise<void> => {
  const requireNoOpenSitting = async (): Promise<void> => {
    const begun = findAttempts(await readAllLines(locateFetchedDesk(work.open.home, learner))).get(exam)?.sitting ?? 0
    if (attempt === undefined ? begun > 0 : attempt.stoppedAt === undefined || begun > countSittings(attempt))
      throw environmentError('class-exam-unsaved', { ...attempt, exam })
  }
  const isFinal = attempt?.stoppedAt !== undefined && findOffer(attempt) === undefined
  if (isFinal || !learner.seat.isReady) return requireNoOpenSitting().then(() => seat.stop())
  await fetchWork(work, seat, learner)
  await requireNoOpenSitting()
  await closeSeat(work, seat, learner)
  // The learner may have begun in the last second.
  await requireNoOpenSitting()
}

/**
 * Switches an exam's seat off, and opens the learner's own seat. The seat of a taken exam stays, for `class reopen`.
 * @throws environment error `class-exam-unsaved` for a sitting that the instructor's machine has not stopped yet
 */
export const moveToOwnSeat = async (
  work: ClassWork,
  before: ClassMember,
  held: string,
  { adjustments = [], isDeskOnly }: Pick<Building, 'adjustments' | 'isDeskOnly'>
): Promise<void> => {
  const [{ open }, exam] = [work, before.seat.exam ?? held]
  const attempt = await readClassAttempt(open.home, before, exam)
  if (before.seat.exam !== undefined)
    await atSeat(work, before.seat, (seat) => closeExamSeat(work, seat, before, exam, attempt))
  const learner = await registerSeatChange(work, before, findSeat(before, undefined) ?? before.seat)
  await atSeat(work, learner.seat, async (seat) => {
    await noteOpening(work, learner)
    await wakeDesk(seat, learner)
    const stdin = await readJournalText(locateExamHome(open.home, learner, exam))
    await seat.run('quorate class note-exam', { stdin }).catch(skipFailure)
    await briefDesk(open, seat, learner, adjustments)
    await fetchWork(work, seat, learner).catch(skipFailure)
    await openSeat(seat, isDeskOnly)
  })
  if (attempt === undefined) await removeExamSeat(work, learner, exam)
  await noteArrival(work, learner)
}
