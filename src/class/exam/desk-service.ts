// This service tells the desks of an exam their rules, and fetches their journals.

import { isDeepStrictEqual } from 'node:util'
import type { Briefing } from '../../progress/store/classroom.ts'
import type { AdjustmentsOf } from '../adjustments.ts'
import { briefDesk, buildBriefing } from '../seats/briefing.ts'
import { fetchHome } from '../seats/home-copy.ts'
import { type ClassMember, locateFetchedDesk } from '../store.ts'
import { atSeat, type ClassWork } from '../work.ts'
import { readClassAttempt } from './attempt.ts'
import { findOffer } from './clock.ts'

interface ServedDesk {
  briefing?: Briefing
  fetchedLines?: number
  visit?: Promise<void> | undefined
}

export class DeskService {
  adjustmentsOf: AdjustmentsOf = () => []
  readonly #work: ClassWork
  readonly #exam: string
  readonly #onError: (learner: ClassMember, error: unknown) => void
  /** The key is the id of the seat. */
  readonly #desks = new Map<string, ServedDesk>()

  constructor(work: ClassWork, exam: string, onError: (learner: ClassMember, error: unknown) => void) {
    this.#work = work
    this.#exam = exam
    this.#onError = onError
  }

  /** Starts the work that a desk needs, and does not wait for it. `lines` is the length of the desk's journal. */
  serve(learner: ClassMember, lines: number): void {
    const desk = this.#desks.get(learner.seat.id) ?? {}
    this.#desks.set(learner.seat.id, desk)
    desk.visit ??= this.#visit(learner, desk, lines)
      .catch((error: unknown) => this.#onError(learner, error))
      .then(() => {
        desk.visit = undefined
      })
  }

  async settle(): Promise<void> {
    await Promise.all([...this.#desks.values()].map(({ visit }) => visit))
  }

  async #visit(learner: ClassMember, desk: ServedDesk, lines: number): Promise<void> {
    const [{ open }, adjustments] = [this.#work, this.adjustmentsOf(learner)]
    const attempt = await readClassAttempt(open.home, learner, this.#exam)
    // The desk of a stopped exam is about to be switched off.
    if (attempt?.stoppedAt !== undefined && findOffer(attempt) === undefined) return
    await atSeat(this.#work, learner.seat, async (seat) => {
      const briefing = await buildBriefing(open, learner, adjustments)
      if (!isDeepStrictEqual(briefing, desk.briefing)) await briefDesk(open, seat, learner, adjustments)
      desk.briefing = briefing
      if (desk.fetchedLines === lines) return
      // After the fetch, a desk that breaks loses nothing.
      desk.fetchedLines = lines
      await fetchHome(seat, locateFetchedDesk(open.home, learner))
    })
  }
}
