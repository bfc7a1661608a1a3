// Holds an exam by the instructor's clock: notes when each learner begins, and saves the controllers when the time ends.

import { isDeepStrictEqual } from 'node:util'
import { endOfExam } from '../../course/exam.ts'
import type { ScheduledExam } from '../../course/schema.ts'
import { QuorateError } from '../../errors.ts'
import { attemptsOf } from '../../lab/store/attempts.ts'
import type { Briefing } from '../../lab/store/classroom.ts'
import type { AdjustmentsOf } from '../adjustments.ts'
import type { Room } from '../room/room.ts'
import { briefDesk, buildBriefing } from '../seats/briefing.ts'
import { fetchHome } from '../seats/home-copy.ts'
import type { SeatOnSite } from '../seats/seat.ts'
import { fetchedHome, type Learner } from '../store.ts'
import { atSeat, type ClassWork } from '../work.ts'
import { readClassAttempt, saveAttempt, writeClassAttempt } from './attempt.ts'

export type ExamEvent =
  | { readonly kind: 'begun'; readonly endsAt: number }
  | { readonly kind: 'saved'; readonly lateMs: number }
  | { readonly kind: 'failed'; readonly error: QuorateError }

/** A start that is seen after a longer pause than this is dated by the learner's journal, in milliseconds. */
const maxGap = 60_000

/** A learner who is logged in gets the homework back by the desk's own program within this time, in milliseconds. */
const returnTime = 15_000

/** After the last exam is saved, desks that keep failing hold up the end only for this time, in milliseconds. */
const lastReturn = 300_000

/** The last knowledge of one desk. */
interface Seen {
  /** When the desk last answered that its learner has not begun. */
  idleAt?: number
  fetchedLines?: number
  briefing?: Briefing
  isReturned?: boolean
}

export class Proctor {
  readonly #work: ClassWork
  readonly #room: Pick<Room, 'look' | 'journalOf'>
  readonly #report: (learner: Learner, event: ExamEvent) => void
  readonly #seen = new Map<string, Seen>()
  readonly #running = new Map<string, Promise<unknown>>()
  #lastSaved = Date.now()
  #defect: { readonly error: unknown } | undefined

  constructor(
    work: ClassWork,
    room: Pick<Room, 'look' | 'journalOf'>,
    report: (learner: Learner, event: ExamEvent) => void
  ) {
    this.#work = work
    this.#room = room
    this.#report = report
  }

  /**
   * Asks all desks once, and starts what is due for each learner without waiting for it: many times can end in the same second.
   * @returns whether the exam is over for everybody
   */
  async round(exam: ScheduledExam, adjustmentsOf: AdjustmentsOf): Promise<boolean> {
    if (this.#defect !== undefined) throw this.#defect.error
    const { open } = this.#work
    // Read before the desks are asked: whoever has begun by the closing time is then seen in this round.
    const isClosed = Date.now() >= Date.parse(exam.closes)
    const rows = await this.#room.look()
    const done = await Promise.all(
      open.record.learners.map(async (learner, index): Promise<boolean> => {
        const seen = this.#seen.get(learner.id) ?? {}
        this.#seen.set(learner.id, seen)
        const isRunning = rows[index]?.desk === 'running' && learner.seat.isReady
        const begun = await this.#noteStart(exam, learner, seen, isRunning)
        const briefing = await buildBriefing(open, learner, adjustmentsOf(learner))
        const endsAt = begun && endOfExam(exam, Date.parse(begun.begunAt), briefing.extraMinutes)
        if (begun?.isNew && endsAt !== undefined) this.#report(learner, { kind: 'begun', endsAt })
        const journal = this.#room.journalOf(learner)
        const own = attemptsOf(journal).get(exam.id)
        const start = (task: (seat: SeatOnSite) => Promise<void>): void => this.#start(learner, 'desk', task)
        if (begun && endsAt !== undefined && !begun.savedAt && (own?.stoppedAt || Date.now() >= endsAt)) {
          this.#start(learner, 'save', async (seat) => {
            // The last try may have ended since this round read the attempt.
            if ((await readClassAttempt(open.home, learner, exam.id))?.savedAt) return
            const job = { ...this.#work.job, report: () => undefined }
            await saveAttempt({ home: open.home, job }, seat, learner, exam, begun)
            this.#lastSaved = Date.now()
            this.#report(learner, { kind: 'saved', lateMs: Date.now() - endsAt })
          })
          return false
        }
        if (isRunning && !isDeepStrictEqual(briefing, seen.briefing)) {
          start(async (seat) => {
            await briefDesk(open, seat, learner, adjustmentsOf(learner))
            seen.briefing = briefing
          })
        } else if (isRunning && begun && seen.fetchedLines !== journal.length) {
          // So that a wrecked desk loses nothing.
          start(async (seat) => {
            seen.fetchedLines = journal.length
            await fetchHome(seat, fetchedHome(open.home, learner))
          })
        } else if (isRunning && begun?.savedAt && own?.isEnded === false && !seen.isReturned) {
          if (Date.now() < Date.parse(begun.savedAt) + returnTime) return false
          start(async (seat) => {
            seen.isReturned = true
            await seat.run('quorate exam end --yes || true', { seconds: 600 })
          })
        }
        return begun === undefined ? isClosed : begun.savedAt !== undefined
      })
    )
    return done.every(Boolean) && (this.#running.size === 0 || Date.now() > this.#lastSaved + lastReturn)
  }

  /** Waits for the work that has been started. */
  async settle(): Promise<void> {
    await Promise.all(this.#running.values())
  }

  /** The start is noted once, so a learner who edits the journal gains no time. */
  async #noteStart(exam: ScheduledExam, learner: Learner, seen: Seen, isRunning: boolean) {
    const { home } = this.#work.open
    const known = await readClassAttempt(home, learner, exam.id)
    if (known !== undefined) return { ...known, isNew: false }
    const own = attemptsOf(this.#room.journalOf(learner)).get(exam.id)
    const now = Date.now()
    if (own === undefined) {
      if (isRunning) seen.idleAt = now
      return undefined
    }
    const isSeenAtOnce = now - (seen.idleAt ?? 0) <= maxGap
    const begunAt = new Date(isSeenAtOnce ? now : Math.min(now, Date.parse(own.begunAt))).toISOString()
    await writeClassAttempt(home, learner, exam.id, { begunAt })
    return { begunAt, savedAt: undefined, isNew: true }
  }

  /** Starts a task unless the last one of its kind still runs. A desk that hangs thus cannot put off the saving. */
  #start(learner: Learner, kind: 'save' | 'desk', task: (seat: SeatOnSite) => Promise<void>): void {
    const key = `${learner.id} ${kind}`
    if (this.#running.has(key)) return
    const running = atSeat(this.#work, learner.seat, task).catch((error: unknown) => {
      if (error instanceof QuorateError) this.#report(learner, { kind: 'failed', error })
      else this.#defect = { error }
    })
    this.#running.set(
      key,
      running.finally(() => this.#running.delete(key))
    )
  }
}
