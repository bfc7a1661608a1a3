// The open room fetches the learners' progress regularly, so that little is lost if a server dies.

import { fetchHome } from '../seats/home-copy.ts'
import { locateFetchedDesk } from '../store.ts'
import { type ClassWork, forLearners } from '../work.ts'
import type { RoomRow } from './room.ts'

/** The period is in milliseconds. */
const period = 5 * 60_000

/**
 * Creates a function to call for each new view of the room. The function ignores errors, because the room shows a desk
 * that does not answer, and `class fetch` says why.
 */
export const createProgressFetcher = (work: ClassWork): ((rows: readonly RoomRow[]) => Promise<unknown>) => {
  let beganAt = Number.NEGATIVE_INFINITY
  return async (rows) => {
    if (Date.now() < beganAt + period) return
    beganAt = Date.now()
    const running = new Set(rows.flatMap(({ student, desk }) => (desk === 'running' ? student : [])))
    const learners = work.open.register.learners.filter(({ student, seat }) => seat.isReady && running.has(student))
    await forLearners(work, learners, (seat, learner) =>
      fetchHome(seat, locateFetchedDesk(work.open.home, learner))
    ).catch(() => undefined)
  }
}
