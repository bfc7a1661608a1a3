// This module has the use cases of a day of teaching. Without names, each of them takes all learners.

import { callError, environmentError } from '../../base/errors.ts'
import { pause } from '../../base/pause.ts'
import { acquireLock } from '../../progress/store/lock.ts'
import { closeSeat, fetchWork, noteOpening, openSeat, withDesk } from '../acts.ts'
import { fetchRunningDesks } from '../backup/fetch.ts'
import { createPassword } from '../enrol.ts'
import { waitUntilSaved } from '../exam/attempt.ts'
import { adoptAttempts } from '../exam/save.ts'
import { getBackupLock } from '../locks.ts'
import type { CallWork, LockedWork } from '../open.ts'
import { loadRulesAndWarn } from '../rules.ts'
import { briefDesk, isLoggedIn, sendMessage } from '../seats/briefing.ts'
import type { SeatOnMachine } from '../seats/seat.ts'
import { type ClassMember, requireNamedLearners } from '../store.ts'
import { type Done, forLearners, type OnDone } from '../work.ts'

const forNamedLearners = <T>(
  work: LockedWork,
  names: readonly string[],
  onDone: OnDone<T>,
  task: (seat: SeatOnMachine, learner: ClassMember) => Promise<T>
): Promise<readonly Done<T>[]> => {
  const runIfReady = (seat: SeatOnMachine, learner: ClassMember): Promise<T> => {
    if (!learner.seat.isReady) throw environmentError('class-seat-unfinished', {})
    return task(seat, learner)
  }
  return forLearners(work, requireNamedLearners(work.open.register, names), runIfReady, onDone)
}

/** Starts desks and controllers. */
export const openSeats = async (
  work: LockedWork,
  names: readonly string[],
  isDeskOnly: boolean | undefined,
  onDone: OnDone<void>
): Promise<readonly Done<void>[]> => {
  const { adjustmentsOf } = await loadRulesAndWarn(work)
  return forNamedLearners(work, names, onDone, async (seat, learner) => {
    await waitUntilSaved(work.home, learner, work.job.signal)
    await adoptAttempts(work, seat, learner)
    await noteOpening(work, learner)
    await openSeat(seat, isDeskOnly)
    await briefDesk(work.open, seat, learner, adjustmentsOf(learner))
  })
}

export interface Closing {
  /** The learners who are logged in get this time, and read the warning. */
  readonly minutes: number
  readonly warning: string
  /** This function is called only if somebody is logged in. */
  readonly confirm: (present: readonly ClassMember[]) => Promise<boolean>
  readonly onDone: OnDone<void>
}

/** @returns false if the instructor declines */
const warnPresentLearners = async (
  work: LockedWork,
  learners: readonly ClassMember[],
  { minutes, warning, confirm }: Closing
): Promise<boolean> => {
  const asked = await forLearners(
    work,
    learners,
    async (seat) => (await seat.deskState()) === 'running' && isLoggedIn(seat)
  )
  const present = asked.flatMap((done) => ('result' in done && done.result ? done.learner : []))
  if (present.length === 0) return true
  if (!(await confirm(present))) return false
  await forLearners(work, present, (seat, learner) => sendMessage(work.open, seat, learner, warning))
  await pause(minutes * 60_000, work.job.signal)
  return true
}

/** Warns working learners, fetches the work, and stops everything. @returns undefined if the instructor declines */
export const closeSeats = async (
  work: LockedWork,
  names: readonly string[],
  closing: Closing
): Promise<readonly Done<void>[] | undefined> => {
  const { register } = work.open
  // A job that closes the class each evening must not end an exam.
  if (register.exam !== undefined && names.length === 0) throw callError('exam-other-held', { exam: register.exam })
  if (closing.minutes > 0 && !(await warnPresentLearners(work, requireNamedLearners(register, names), closing)))
    return undefined
  return forNamedLearners(work, names, closing.onDone, (seat, learner) => closeSeat(work, seat, learner))
}

/** Copies the learners' progress to this machine. Each result says whether there was new work. */
export const fetchSeats = (
  work: LockedWork,
  names: readonly string[],
  onDone: OnDone<boolean>
): Promise<readonly Done<boolean>[]> =>
  forNamedLearners(work, names, onDone, (seat, learner) => fetchWork(work, seat, learner))

/** Fetches the progress of the running desks for the scheduler. @throws environment error `lab-busy` */
export const backUpOnSchedule = async (work: CallWork): Promise<readonly Done<unknown>[]> => {
  // A server that hangs must not let the runs pile up.
  await using _lock = await acquireLock(getBackupLock(work.home), work.command)
  return await fetchRunningDesks(work)
}

/** Gives learners new passwords, which are the results. */
export const renewPasswords = (
  work: LockedWork,
  names: readonly string[],
  onDone: OnDone<string>
): Promise<readonly Done<string>[]> =>
  forNamedLearners(work, names, onDone, async (seat, learner) => {
    const password = createPassword()
    await withDesk(seat, () => seat.setPassword(password))
    await work.open.changeLearner(learner, () => ({ password }))
    return password
  })
