// Carries out the proctor's actions on the real seats.

import { setTimeout } from 'node:timers/promises'
import { Interrupted } from '../../common/errors.ts'
import { attemptsOf } from '../../lab/store/attempts.ts'
import { pause } from '../../runtime/pause.ts'
import type { Running } from '../copies/controllers.ts'
import type { Room } from '../room/room.ts'
import { tellTerminals } from '../seats/briefing.ts'
import type { Learner } from '../store.ts'
import { Turns } from '../turns.ts'
import { atOnce, atSeat, type ClassWork, machineOf } from '../work.ts'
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
import { hasEndSnapshots, lookAhead, type Sitting, saveAttempt, stopAttempt } from './save.ts'

/** The longest that a learner who hands in early goes on while the controllers are asked what runs, in milliseconds. */
const lookTime = 10_000

interface Surroundings {
  readonly room: Pick<Room, 'ask'>
  readonly desks: Pick<DeskService, 'serve'>
  readonly onSaved: (learner: Learner, attempt: ClassAttempt) => Promise<void>
  /** The text of an error, which the room and the gradebook show later. */
  readonly wordsOf: (error: unknown) => string
  readonly noticeOf: (minutesLeft: number) => string
}

export const seatsOnServers = (
  work: ClassWork,
  exam: string,
  { room, desks, onSaved, wordsOf, noticeOf }: Surroundings
): ExamSeats => {
  const { open, job } = work
  const running = new Map<string, Running>()
  const turns = new Turns()
  /** How many seats are just being frozen. Copying waits for them, because it would slow them down. */
  let freezing = 0

  const atSitting = async (
    learner: Learner,
    use: (sitting: Sitting, attempt: ClassAttempt) => Promise<void>
  ): Promise<void> => {
    const attempt = await readClassAttempt(open.home, learner, exam)
    // A learner who was moved after the end has the exam on the old seat.
    const seat = open.record.abandoned.find(({ id }) => id === attempt?.seat?.id) ?? learner.seat
    if (attempt !== undefined) await atSeat(work, seat, (there) => use({ work, seat: there, learner, exam }, attempt))
  }

  const askWhatRuns = (learner: Learner): Promise<void> =>
    atSitting(learner, async (sitting) => void running.set(learner.id, await lookAhead(sitting))).catch(() => undefined)

  const stop = async (
    sitting: Sitting,
    attempt: ClassAttempt,
    dueAt: () => number | undefined
  ): Promise<ClassAttempt | undefined> => {
    const { seat, learner } = sitting
    const timeLeft = Math.min(lookTime, (dueAt() ?? 0) - Date.now())
    if (timeLeft > 0) await Promise.race([askWhatRuns(learner), setTimeout(timeLeft, undefined, { ref: false })])
    const endsAt = dueAt()
    if (endsAt === undefined) return undefined
    freezing += 1
    await seat.freeze().finally(() => {
      freezing -= 1
    })
    return stopAttempt(sitting, { ...attempt, endsAt: new Date(endsAt).toISOString() }, running.get(learner.id) ?? {})
  }

  const save = async (sitting: Sitting, dueAt: () => number | undefined): Promise<void> => {
    const { learner } = sitting
    const found = await readClassAttempt(open.home, learner, exam)
    if (found === undefined || isSettled(found)) return
    const stopped = found.stoppedAt === undefined ? await stop(sitting, found, dueAt) : found
    if (stopped === undefined) return
    const saved = await saveAttempt(sitting, stopped, (copy) =>
      turns.take(machineOf(learner.seat), atOnce, async () => {
        for (const until = Date.now() + lookTime; freezing > 0 && Date.now() < until; ) await pause(100, job.signal)
        await copy()
      })
    )
    await onSaved(learner, saved)
  }

  /** The snapshots keep the end of the exam for the next try. Without them, the record says that the learner could go on. */
  const thawAfterFailure = async (sitting: Sitting, attempt: ClassAttempt): Promise<void> => {
    try {
      if (attempt.stoppedAt && !attempt.isCopied && !(await hasEndSnapshots(sitting, attempt)))
        await changeClassAttempt(open.home, sitting.learner, exam, { isThawedEarly: true })
    } finally {
      await sitting.seat.thaw()
    }
  }

  return {
    readGrant: (learner) => readGrant(open.home, learner, exam),
    writeGrant: (learner, minutes) => writeGrant(open.home, learner, exam, minutes),
    readAttempt: (learner) => readClassAttempt(open.home, learner, exam),
    writeAttempt: (learner, attempt) => writeClassAttempt(open.home, learner, exam, attempt),
    ask: async (learner) => {
      const { desk, journal } = await room.ask(learner)
      desks.serve(learner, desk === 'running' && learner.seat.isReady ? journal : undefined)
      return { own: attemptsOf(journal).get(exam), hasAnswered: desk !== 'unreachable' && desk !== 'silent' }
    },
    lookAhead: askWhatRuns,
    tell: (learner, minutesLeft) =>
      atSeat(work, learner.seat, async (seat) => {
        if ((await seat.deskState()) === 'running') await tellTerminals(seat, noticeOf(minutesLeft))
      }),
    thaw: (learner) => atSitting(learner, ({ seat }) => seat.thaw()),
    save: async (learner, dueAt) => {
      try {
        await atSitting(learner, async (sitting) => {
          // One lost connection must not open the seat before it is saved.
          await save(sitting, dueAt).catch(() => pause(2000, job.signal).then(() => save(sitting, dueAt)))
          await sitting.seat.thaw()
        })
      } catch (error) {
        if (error instanceof Interrupted) throw error
        await atSitting(learner, thawAfterFailure).catch(() => undefined)
        if (dueAt() !== undefined) await changeClassAttempt(open.home, learner, exam, { trouble: wordsOf(error) })
        throw error
      }
    }
  }
}
