// This module opens the class of a home, with the locks that a call needs.

import { isInDesk } from '../base/desk.ts'
import { callError } from '../base/errors.ts'
import type { Lock } from '../progress/store/lock.ts'
import { acquireLock, acquireLockWhenFree, type Waiting } from '../progress/store/lock.ts'
import type { ClassCall } from './call.ts'
import { removeLeftCopies } from './copies/place.ts'
import { getGradingLock, type LockSeat, makeSeatLocker, refuseWhileGrading } from './locks.ts'
import { maxCopies } from './servers/placement.ts'
import { ServerPool } from './servers/server-pool.ts'
import { type ClassMember, OpenClass, requireClass, withClassLock } from './store.ts'
import type { ClassWork } from './work.ts'

export interface CallWork extends ClassWork, ClassCall {}

/** A use case that changes the class asks for this type, because only a call with the lock of the class gets it. */
export interface LockedWork extends CallWork {
  readonly lockSeat: LockSeat
}

export const refuseInDesk = (): void => {
  if (isInDesk()) throw callError('desk-option', { option: 'class' })
}

/** Opens the class for a call that does not change the class. */
export const withClass = async <T>(call: ClassCall, use: (work: CallWork) => Promise<T>): Promise<T> => {
  refuseInDesk()
  const open = new OpenClass(call.home, await requireClass(call.home))
  using serverPool = new ServerPool(open.register)
  return await use({ ...call, open, serverPool })
}

const reportWaiting = ({ job, report }: ClassCall, kind: 'waiting-for-class' | 'waiting-for-seat'): Waiting => ({
  signal: job.signal,
  onWait: (command) => report({ kind, command })
})

export const createSeatLocker = (call: ClassCall): LockSeat =>
  makeSeatLocker(call.home, call.command, reportWaiting(call, 'waiting-for-seat'))

/** Opens the class for a call that holds the lock of the class. */
export const withLockedClass = <T>(call: ClassCall, use: (work: LockedWork) => Promise<T>): Promise<T> =>
  withClass(call, async (work) => {
    await removeLeftCopies(work)
    return use({ ...work, lockSeat: createSeatLocker(call) })
  })

export const changeClass = <T>(call: ClassCall, use: (work: LockedWork) => Promise<T>): Promise<T> =>
  withClassLock(call.home, call.command, () => withLockedClass(call, use))

/**
 * Keeps some learners from being removed or moved, and then lets other commands change the class.
 * @returns a function that ends the reservation of one learner
 */
type ReserveLearners = (learners: readonly ClassMember[]) => Promise<(learner: ClassMember) => Promise<void>>

/** This function runs `use` with the lock of the class, which `use` may release early. */
type LockClass = <T>(call: ClassCall, use: (release: () => Promise<void>) => Promise<T>) => Promise<T>

/** Refuses if another command has the lock. */
export const lockClassNow: LockClass = (call, use) => withClassLock(call.home, call.command, use)

/** Waits for the locks. An exam must not fail because of another command, such as the `class add` that cancels it. */
export const lockClassInTurn: LockClass = async (call, use) => {
  const { home, command } = call
  const waiting = reportWaiting(call, 'waiting-for-class')
  // A grade would copy the controllers of the exam, and its feedback would tell answers. The class lock stops later
  // grades.
  const { release } = await acquireLockWhenFree(getGradingLock(home), command, waiting)
  return withClassLock(home, command, (unlock) => release().then(() => use(unlock)), waiting).finally(release)
}

/** Opens the class for a grade. @throws environment error `class-grading` */
export const withClassToGrade = <T>(
  call: ClassCall,
  lockClass: LockClass,
  use: (work: CallWork, reserve: ReserveLearners) => Promise<T>
): Promise<T> =>
  lockClass(call, (releaseClass) =>
    withClass(call, async (work) => {
      const { home, command } = call
      await refuseWhileGrading(home)
      await removeLeftCopies(work)
      const locks = new Map<ClassMember | 'all', Lock>([['all', await acquireLock(getGradingLock(home), command)]])
      try {
        // The grader limits how many copies run at once, by the places on each machine.
        return await use({ ...work, concurrency: maxCopies }, async (learners) => {
          for (const learner of learners) locks.set(learner, await acquireLock(getGradingLock(home, learner), command))
          await releaseClass()
          return async (learner) => locks.get(learner)?.release()
        })
      } finally {
        for (const lock of [...locks.values()].reverse()) await lock.release()
      }
    })
  )
