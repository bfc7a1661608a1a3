// A learner who is logged in gets a notice, and some minutes, before an exam switches the own desk off.

import { isLoggedIn, sendMessage } from '../seats/briefing.ts'
import type { SeatOnMachine } from '../seats/seat.ts'
import type { ClassMember } from '../store.ts'
import { atSeat, type ClassWork } from '../work.ts'

const noticeMinutes = 5

/** A desk is asked again after this many milliseconds whether its learner has logged out. */
const askPeriod = 3000

interface Notice {
  readonly endsAt: number
  askedAt: number
  isRepeated: boolean
}

/** A desk that does not answer has nobody who could read a notice. */
const hasLearner = async (seat: SeatOnMachine): Promise<boolean> =>
  (await seat.deskState()) === 'running' && isLoggedIn(seat).catch(() => false)

export class Notices {
  readonly #work: ClassWork
  readonly #textOf: (minutes: number) => string
  /** The key is the id of the learner. */
  readonly #notices = new Map<string, Notice>()

  constructor(work: ClassWork, textOf: (minutes: number) => string) {
    this.#work = work
    this.#textOf = textOf
  }

  /** Call this method right before the desk is switched off. @returns the time to wait for, if the learner is there */
  async give(seat: SeatOnMachine, learner: ClassMember): Promise<number | undefined> {
    const [given, now] = [this.#notices.get(learner.id), Date.now()]
    if ((given !== undefined && now >= given.endsAt) || !(await hasLearner(seat))) {
      this.#notices.delete(learner.id)
      return undefined
    }
    if (given !== undefined) return given.endsAt
    const endsAt = now + noticeMinutes * 60_000
    this.#notices.set(learner.id, { endsAt, askedAt: now, isRepeated: false })
    await this.#tell(seat, learner, noticeMinutes)
    return endsAt
  }

  /** Tells whether a learner still uses the time of a notice. The learner is reminded in the last minute. */
  async isWaitingFor(learner: ClassMember): Promise<boolean> {
    const [notice, now] = [this.#notices.get(learner.id), Date.now()]
    if (notice === undefined || now >= notice.endsAt) return false
    if (now < notice.askedAt + askPeriod) return true
    return atSeat(this.#work, learner.seat, async (seat) => {
      if (!(await hasLearner(seat))) return false
      notice.askedAt = now
      if (!notice.isRepeated && now >= notice.endsAt - 60_000) {
        notice.isRepeated = true
        await this.#tell(seat, learner, 1)
      }
      return true
    }).catch(() => false)
  }

  /** A desk that its learner has wrecked must not keep the learner from the exam. */
  async #tell(seat: SeatOnMachine, learner: ClassMember, minutes: number): Promise<void> {
    await sendMessage(this.#work.open, seat, learner, this.#textOf(minutes)).catch(() => undefined)
  }
}
