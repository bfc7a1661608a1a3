// This module works on a few seats at a time on each machine. The failure of one seat stops no other seat.

import { Interrupted, internalError, type QuorateError, toQuorateError } from '../base/errors.ts'
import type { Job } from '../base/job.ts'
import type { LockSeat } from './locks.ts'
import { SeatOnMachine } from './seats/seat.ts'
import type { ServerPool } from './servers/server-pool.ts'
import { type ClassMember, type OpenClass, requireNamedLearners, type Seat } from './store.ts'

export interface ClassWork {
  readonly open: OpenClass
  readonly serverPool: ServerPool
  readonly job: Job
  /** Commands that change seats set this function, and `atSeat` then locks its seat. */
  readonly lockSeat?: LockSeat
  /** `forLearners` takes this many learners of a machine at once, in place of `atOnce`. */
  readonly concurrency?: number
}

export const requireLearner = ({ open }: ClassWork, name: string): ClassMember => {
  const [learner] = requireNamedLearners(open.register, [name])
  if (learner === undefined) throw internalError('a name without a learner')
  return learner
}

export const atSeat = async <T>(
  { open, serverPool, job, lockSeat }: ClassWork,
  seat: Seat,
  work: (seat: SeatOnMachine) => Promise<T>
): Promise<T> => {
  await using _lock = await lockSeat?.(seat)
  return await serverPool.at(seat, (machine) =>
    work(new SeatOnMachine(serverPool, machine, open.register, seat, job.signal))
  )
}

export type Done<T> =
  | { readonly learner: ClassMember; readonly result: T }
  | { readonly learner: ClassMember; readonly error: QuorateError }

/** This callback gets each learner who is done, with the number of learners who are done and the number of all. */
export type OnDone<T> = (done: Done<T>, count: number, total: number) => void

/** Starting three controllers keeps two processors busy. More seats at once only make each start take longer. */
export const atOnce = 3

/** `class shell` uses the place with this number, which is stored in notes. Grading counts from 0, and skips it. */
export const shellTurn = 3

export const getMachineKey = ({ server, member }: Pick<Seat, 'server' | 'member'>): string => `${server} ${member}`

/** Calls `onDone` as soon as a learner is done. @returns the results in the order of the learners */
export const forLearners = async <T>(
  work: ClassWork,
  learners: readonly ClassMember[],
  task: (seat: SeatOnMachine, learner: ClassMember) => Promise<T>,
  onDone: OnDone<T> = () => undefined
): Promise<readonly Done<T>[]> => {
  const results = new Map<ClassMember, Done<T>>()
  const takeFrom = async (queue: ClassMember[]): Promise<void> => {
    for (let next = queue.shift(); next !== undefined && !work.job.signal.aborted; next = queue.shift()) {
      const learner = next
      const done = await atSeat(work, learner.seat, (seat) => task(seat, learner)).then(
        (result): Done<T> => ({ learner, result }),
        (error: unknown): Done<T> => {
          if (error instanceof Interrupted) throw error
          // Even a defect is caught, because what one learner's desk causes must not stop the other learners.
          return { learner, error: toQuorateError(error, work.open.home.folder) }
        }
      )
      results.set(learner, done)
      onDone(done, results.size, learners.length)
    }
  }
  const queues = [...Map.groupBy(learners, ({ seat }) => getMachineKey(seat)).values()]
  // All tasks have to end before an error is thrown, because the caller then closes their connections.
  const ended = await Promise.allSettled(
    queues.flatMap((queue) => Array.from({ length: work.concurrency ?? atOnce }, () => takeFrom(queue)))
  )
  if (work.job.signal.aborted) throw new Interrupted()
  for (const one of ended) if (one.status === 'rejected') throw one.reason
  return learners.flatMap((learner) => results.get(learner) ?? [])
}
