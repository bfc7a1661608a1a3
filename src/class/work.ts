// Work on the seats of a class: a few at a time on each machine, and a failure of one stops no other.

import { explained, Interrupted, type QuorateError } from '../common/errors.ts'
import type { Job } from '../common/job.ts'
import type { LockSeat } from './locks.ts'
import { SeatOnSite } from './seats/seat.ts'
import type { ServerPool } from './servers/server-pool.ts'
import type { ClassMember, OpenClass, Seat } from './store.ts'

/** A class with the connections to its servers. */
export interface ClassWork {
  readonly open: OpenClass
  readonly serverPool: ServerPool
  readonly job: Job
  /** For commands that change seats. `atSeat` then locks its seat. */
  readonly lockSeat?: LockSeat
  /** How many learners of a machine `forLearners` takes at once, in place of `atOnce`. */
  readonly concurrency?: number
}

export const atSeat = async <T>(
  { open, serverPool, job, lockSeat }: ClassWork,
  seat: Seat,
  work: (seat: SeatOnSite) => Promise<T>
): Promise<T> => {
  const lock = await lockSeat?.(seat)
  return serverPool
    .at(seat, (site) => work(new SeatOnSite(serverPool, site, open.register, seat, job.signal)))
    .finally(lock?.release)
}

export type Done<T> =
  | { readonly learner: ClassMember; readonly result: T }
  | { readonly learner: ClassMember; readonly error: QuorateError }

/** Starting three controllers keeps two processors busy. More at once only make each take longer. */
export const atOnce = 3

/** The number of the place for `class shell`, which is stored in notes. Grading numbers its places from 0, and skips this. */
export const shellTurn = 3

/** Tells the machines of a class apart. */
export const machineOf = ({ server, member }: Pick<Seat, 'server' | 'member'>): string => `${server} ${member}`

/** @param onDone called as soon as one learner is done @returns the results in the order of the learners */
export const forLearners = async <T>(
  work: ClassWork,
  learners: readonly ClassMember[],
  task: (seat: SeatOnSite, learner: ClassMember) => Promise<T>,
  onDone: (done: Done<T>) => void = () => undefined
): Promise<readonly Done<T>[]> => {
  const results = new Map<ClassMember, Done<T>>()
  const takeFrom = async (queue: ClassMember[]): Promise<void> => {
    for (let next = queue.shift(); next !== undefined && !work.job.signal.aborted; next = queue.shift()) {
      const learner = next
      const done = await atSeat(work, learner.seat, (seat) => task(seat, learner)).then(
        (result): Done<T> => ({ learner, result }),
        (error: unknown): Done<T> => {
          if (error instanceof Interrupted) throw error
          // Also a defect: what one learner's desk brings about must not stop the others.
          return { learner, error: explained(error, work.open.home.folder) }
        }
      )
      results.set(learner, done)
      onDone(done)
    }
  }
  const queues = [...Map.groupBy(learners, ({ seat }) => machineOf(seat)).values()]
  // All have ended before an error is thrown: the caller then closes their connections.
  const ended = await Promise.allSettled(
    queues.flatMap((queue) => Array.from({ length: work.concurrency ?? atOnce }, () => takeFrom(queue)))
  )
  if (work.job.signal.aborted) throw new Interrupted()
  for (const one of ended) if (one.status === 'rejected') throw one.reason
  return learners.flatMap((learner) => results.get(learner) ?? [])
}
