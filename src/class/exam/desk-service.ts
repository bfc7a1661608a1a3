// Looks after the desks during an exam: tells them their rules, fetches their journals, and brings the homework back.

import { isDeepStrictEqual } from 'node:util'
import { attemptsOf } from '../../lab/store/attempts.ts'
import type { Briefing } from '../../lab/store/classroom.ts'
import type { JournalLine } from '../../lab/store/journal-line.ts'
import type { AdjustmentsOf } from '../adjustments.ts'
import { briefDesk, buildBriefing, tellTerminals } from '../seats/briefing.ts'
import { fetchHome } from '../seats/home-copy.ts'
import { fetchedHome, type Learner } from '../store.ts'
import { atSeat, type ClassWork } from '../work.ts'
import { isSettled, readClassAttempt } from './attempt.ts'
import { sittingOf } from './clock.ts'

/** A learner who is logged in gets the homework back by the desk's own program within this time, in milliseconds. */
const returnTime = 15_000

interface ServedDesk {
  briefing?: Briefing
  fetchedLines?: number
  returnedSitting?: number
  /** When the last visit began that found nothing to do or to wait for. */
  idleAt?: number
  visit?: Promise<void> | undefined
}

export class DeskService {
  /** Undefined while desks may still have the solutions, so that nobody is told to begin. */
  adjustmentsOf: AdjustmentsOf | undefined
  readonly #work: ClassWork
  readonly #exam: string
  readonly #returned: string
  readonly #onError: (learner: Learner, error: unknown) => void
  readonly #desks = new Map<string, ServedDesk>()

  /** @param returned tells a learner that the homework is back */
  constructor(work: ClassWork, exam: string, returned: string, onError: (learner: Learner, error: unknown) => void) {
    this.#work = work
    this.#exam = exam
    this.#returned = returned
    this.#onError = onError
  }

  /** Starts what a desk needs, and does not wait for it. @param journal undefined for a desk that does not run */
  serve(learner: Learner, journal: readonly JournalLine[] | undefined): void {
    const desk = this.#desks.get(learner.id) ?? {}
    this.#desks.set(learner.id, desk)
    const began = Date.now()
    desk.visit ??= this.#visit(learner, desk, journal)
      .catch((error: unknown) => {
        this.#onError(learner, error)
        return true
      })
      .then((isIdle) => {
        if (isIdle) desk.idleAt = began
        desk.visit = undefined
      })
  }

  /** Whether every desk has been found in order since some time. */
  isIdleSince(time: number): boolean {
    return this.#work.open.record.learners.every(({ id }) => (this.#desks.get(id)?.idleAt ?? 0) >= time)
  }

  async settle(): Promise<void> {
    await Promise.all([...this.#desks.values()].map(({ visit }) => visit))
  }

  /** @returns whether nothing is left to wait for */
  async #visit(learner: Learner, desk: ServedDesk, journal: readonly JournalLine[] | undefined): Promise<boolean> {
    const [{ open }, adjustments] = [this.#work, this.adjustmentsOf?.(learner)]
    if (journal === undefined || adjustments === undefined) return true
    const attempt = await readClassAttempt(open.home, learner, this.#exam)
    return atSeat(this.#work, learner.seat, async (seat) => {
      const briefing = await buildBriefing(open, learner, adjustments)
      if (!isDeepStrictEqual(briefing, desk.briefing)) await briefDesk(open, seat, learner, adjustments)
      desk.briefing = briefing
      const own = attemptsOf(journal).get(this.#exam)
      if (attempt === undefined || own === undefined) return true
      // So that a wrecked desk loses nothing.
      if (desk.fetchedLines !== journal.length) {
        desk.fetchedLines = journal.length
        await fetchHome(seat, fetchedHome(open.home, learner))
      }
      if (
        !isSettled(attempt) ||
        own.isEnded ||
        own.sitting > sittingOf(attempt) ||
        desk.returnedSitting === own.sitting
      )
        return true
      if (Date.now() < Date.parse(attempt.savedAt ?? '') + returnTime) return false
      desk.returnedSitting = own.sitting
      // It fails where the learner's own command is doing the same.
      const printed = await seat.run('quorate exam end --yes >&2 && echo done || true', { seconds: 600 })
      if (printed !== '') await tellTerminals(seat, this.#returned)
      return true
    })
  }
}
