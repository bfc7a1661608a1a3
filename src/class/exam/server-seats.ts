// This module carries out the proctor's actions on the real seats.

import { Interrupted } from '../../base/errors.ts'
import { findAttempts } from '../../progress/journal/attempts.ts'
import type { Room } from '../room/room.ts'
import { type ClassMember, findSeat, listSeats } from '../store.ts'
import { Turns } from '../turns.ts'
import { atOnce, atSeat, type ClassWork, getMachineKey } from '../work.ts'
import {
  type ClassAttempt,
  changeClassAttempt,
  isSettled,
  readClassAttempt,
  readGrant,
  writeClassAttempt,
  writeGrant
} from './attempt.ts'
import type { DeskService } from './desk-service.ts'
import type { ExamSeats } from './proctor.ts'
import { saveAttempt, stopAttempt, waitForDesk } from './save.ts'

interface Surroundings {
  readonly room: Pick<Room, 'ask'>
  readonly desks: Pick<DeskService, 'serve'>
  readonly onSaved: (learner: ClassMember, attempt: ClassAttempt) => Promise<void>
  /** Returns the text of an error, which the room and the gradebook show later. */
  readonly wordsOf: (error: unknown) => string
}

export const createExamSeats = (
  work: ClassWork,
  exam: string,
  { room, desks, onSaved, wordsOf }: Surroundings
): ExamSeats => {
  const { open } = work
  const turns = new Turns()

  const save = async (present: ClassMember, dueAt: () => number | undefined): Promise<void> => {
    const found = await readClassAttempt(open.home, present, exam)
    if (found === undefined || isSettled(found)) return
    // A learner who was moved after the end has the exam on the old seat.
    const stoppedOn = [...listSeats(present), ...open.register.abandoned].find(({ id }) => id === found.seat?.id)
    const learner = { ...present, seat: stoppedOn ?? findSeat(present, exam) ?? present.seat }
    await atSeat(work, learner.seat, async (seat) => {
      const sitting = { work, seat, learner, exam }
      const stop = async (): Promise<ClassAttempt | undefined> => {
        await waitForDesk(seat, found, dueAt() ?? 0)
        const endsAt = dueAt()
        return endsAt === undefined ? undefined : stopAttempt(sitting, found, endsAt)
      }
      const stopped = found.stoppedAt === undefined ? await stop() : found
      const inTurn = (copy: () => Promise<void>) => turns.take(getMachineKey(learner.seat), atOnce, copy)
      if (stopped !== undefined) await onSaved(learner, await saveAttempt(sitting, stopped, inTurn))
    })
  }

  return {
    readGrant: (learner) => readGrant(open.home, learner, exam),
    writeGrant: (learner, minutes) => writeGrant(open.home, learner, exam, minutes),
    readAttempt: (learner) => readClassAttempt(open.home, learner, exam),
    writeAttempt: (learner, attempt) => writeClassAttempt(open.home, learner, exam, attempt),
    ask: async (learner) => {
      // Learners are root on their own desks, so the journal there cannot begin or end an exam.
      if (learner.seat.exam !== exam) return { hasAnswered: true }
      const { desk, journal } = await room.ask(learner)
      if (desk === 'running' && learner.seat.isReady) desks.serve(learner, journal.length)
      return { own: findAttempts(journal).get(exam), hasAnswered: desk !== 'unreachable' && desk !== 'silent' }
    },
    save: (learner, dueAt) =>
      save(learner, dueAt).catch(async (error: unknown) => {
        if (!(error instanceof Interrupted) && dueAt() !== undefined)
          await changeClassAttempt(open.home, learner, exam, { trouble: wordsOf(error) })
        throw error
      })
  }
}
