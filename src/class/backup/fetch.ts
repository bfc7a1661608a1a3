// The progress of the learners is fetched regularly, so that little is lost if a server dies.

import { pause } from '../../base/pause.ts'
import { findHolder } from '../../progress/store/lock.ts'
import { getSeatLock } from '../locks.ts'
import { fetchHome } from '../seats/home-copy.ts'
import { type ClassMember, locateFetchedDesk } from '../store.ts'
import { type ClassWork, type Done, forLearners } from '../work.ts'

/** The scheduler and the open room fetch with this period, in minutes. */
export const fetchPeriod = 5

/** A copy is too old when it has missed three fetches. The copy of a closed desk cannot miss any work. */
export const isCopyTooOld = ({ fetchedAt, isCopyFinal }: ClassMember, now: number): boolean =>
  fetchedAt !== undefined && !isCopyFinal && now - Date.parse(fetchedAt) > 3 * fetchPeriod * 60_000

/**
 * Fetches the progress of all running desks. The fetch starts no desk and takes no lock of the class, so it never
 * disturbs a command of the instructor. @returns for each learner, whether the progress was fetched
 */
export const fetchRunningDesks = async (work: ClassWork): Promise<readonly Done<boolean>[]> => {
  const { open } = work
  const fetchedAt = new Date().toISOString()
  const learners = open.register.learners.filter(({ seat }) => seat.isReady)
  const results = await forLearners(work, learners, async (seat, learner) => {
    // The command that holds the seat may be replacing its desk.
    if (await findHolder(getSeatLock(open.home, learner.seat))) return false
    if ((await seat.deskState()) !== 'running') return false
    await fetchHome(seat, locateFetchedDesk(open.home, learner))
    return true
  })
  const fetched = new Set(results.flatMap((done) => ('result' in done && done.result ? done.learner.id : [])))
  // Another command may have fetched later, when it closed the desk.
  const isNewer = (learner: ClassMember): boolean => fetched.has(learner.id) && fetchedAt > (learner.fetchedAt ?? '')
  if (fetched.size > 0)
    await open.change((now) => ({
      learners: now.learners.map((learner) =>
        isNewer(learner) ? { ...learner, fetchedAt, isCopyFinal: undefined } : learner
      )
    }))
  return results
}

/** Fetches until the job is interrupted. The open room does that, because not every machine has a scheduler. */
export const keepFetching = async (work: ClassWork): Promise<never> => {
  for (; ; await pause(fetchPeriod * 60_000, work.job.signal)) await fetchRunningDesks(work)
}
