// A grade can take hours, so it does not keep the lock of the class. These locks guard what a grade needs.

import { join } from 'node:path'
import { environmentError } from '../base/errors.ts'
import type { Home } from '../progress/store/home.ts'
import { acquireLockWhenFree, findHolder, type Lock, type Waiting } from '../progress/store/lock.ts'
import type { ClassMember, Seat } from './store.ts'

const lockFile = (home: Home, name: string): string => join(home.folder, `class-${name}.lock`)

/** `class grade` takes one lock for its places and one for each learner, while it has the lock of the class. */
export const getGradingLock = (home: Home, learner?: ClassMember): string =>
  lockFile(home, learner === undefined ? 'grade' : `grade-${learner.id}`)

/**
 * The caller has the lock of the class, so no grade can begin afterwards.
 * @param learners limits the test to these learners. By default, any grade counts
 * @throws environment error `class-grading`
 */
export const refuseWhileGrading = async (home: Home, learners?: readonly ClassMember[]): Promise<void> => {
  for (const learner of learners ?? [undefined]) {
    const holder = await findHolder(getGradingLock(home, learner))
    if (holder !== undefined) throw environmentError('class-grading', { pid: holder.pid, name: learner?.student })
  }
}

export const getBackupLock = (home: Home): string => lockFile(home, 'back-up')

export type LockSeat = (seat: Seat) => Promise<Lock>

/** This lock keeps the copying of a testbed apart from commands that start, stop or change its seat. */
export const getSeatLock = (home: Home, seat: Seat): string => lockFile(home, `seat-${seat.id}`)

export const makeSeatLocker =
  (home: Home, command: string, waiting: Waiting): LockSeat =>
  (seat) =>
    acquireLockWhenFree(getSeatLock(home, seat), command, waiting)
