// This module gives learners a new desk with the work that was fetched last.

import { stat } from 'node:fs/promises'
import { QuorateError } from '../../base/errors.ts'
import { fetchWork, recoverSeat } from '../acts.ts'
import { chooseMachines, createSeat } from '../enrol.ts'
import { refuseWhileGrading } from '../locks.ts'
import type { LockedWork } from '../open.ts'
import type { SeatOnMachine } from '../seats/seat.ts'
import { createMachinePreparer } from '../servers/machine-preparer.ts'
import type { ServerMachine } from '../servers/reach.ts'
import { type ClassMember, locateFetchedDesk, requireNamedLearners } from '../store.ts'
import { atSeat, type ClassWork, type Done, forLearners, getMachineKey, type OnDone } from '../work.ts'

export interface RecoveryPlan {
  readonly learner: ClassMember
  /** The machine of the learner does not answer, so the learner gets a seat on another machine. */
  readonly isLost: boolean
  readonly fetchedAt: Date | undefined
}

export interface Recovered extends Awaited<ReturnType<typeof recoverSeat>> {
  readonly machine: ServerMachine
}

export interface RecoveryListener {
  readonly onPlanned: (plan: RecoveryPlan) => void
  readonly confirm: () => Promise<boolean>
  readonly onDone: OnDone<Recovered>
}

/** A server that no longer trusts the instructor does not count as lost. Its error ends the command. */
const isLost = (work: ClassWork, { seat }: ClassMember): Promise<boolean> =>
  work.serverPool.machineOf(seat).then(
    () => false,
    (error: unknown) => {
      if (error instanceof QuorateError && ['class-server-silent', 'class-server-other'].includes(error.code))
        return true
      throw error
    }
  )

/** Gives learners new seats on machines that answer. */
const move = async (work: ClassWork, lost: readonly ClassMember[]): Promise<void> => {
  const { open } = work
  const machines = await chooseMachines(work, lost.length)
  for (const [index, { id, seat: old, otherSeats = [] }] of lost.entries()) {
    const machine = machines[index]
    if (machine === undefined) continue
    // A cluster makes no bridges while a member is away. The learner's own bridges exist on all members.
    const seat = await createSeat(
      machine,
      old.port,
      machine.server.fingerprint === old.server ? old.networks : undefined
    )
    // The seats of ended exams are lost with their machine. The own seat stays, for a recovery after the exam.
    const gone = otherSeats.filter((other) => other.exam !== undefined && getMachineKey(other) === getMachineKey(old))
    const moved = { seat: { ...seat, exam: old.exam }, otherSeats: otherSeats.filter((other) => !gone.includes(other)) }
    await open.change(({ learners, abandoned }) => ({
      learners: learners.map((learner) => (learner.id === id ? { ...learner, ...moved } : learner)),
      abandoned: [...abandoned, old, ...gone]
    }))
  }
}

/**
 * Without names, the function takes the learners whose desk is gone, and moves those whose machine does not answer.
 * @returns no result if nobody needs a recovery, and undefined if the instructor declines
 */
export const recoverLearners = async (
  work: LockedWork,
  names: readonly string[],
  listener: RecoveryListener
): Promise<readonly Done<Recovered>[] | undefined> => {
  const named = requireNamedLearners(work.open.register, names)
  const states = await Promise.all(named.map((learner) => isLost(work, learner)))
  const lost = named.filter((_, index) => states[index])
  const isInterrupted = ({ seat, fetchedAt }: ClassMember): boolean => !seat.isReady && fetchedAt !== undefined
  // The question changes no seat, so it does not wait for a grade that copies a seat.
  const { lockSeat: _, ...asking } = work
  const desks = await forLearners(
    asking,
    named.filter((one) => one.seat.isReady && !lost.includes(one)),
    (seat) => seat.deskState()
  )
  const gone = desks.flatMap((done) => ('result' in done && done.result === 'absent' ? done.learner : []))
  const chosen =
    names.length > 0 ? named : named.filter((one) => [...lost, ...gone].includes(one) || isInterrupted(one))
  if (chosen.length === 0) return []
  await refuseWhileGrading(work.home, chosen)
  for (const learner of chosen) {
    // A desk that still answers loses nothing.
    const canFetch = learner.seat.isReady && !lost.includes(learner)
    const fetching = canFetch ? atSeat(work, learner.seat, (seat) => fetchWork(work, seat, learner)) : Promise.reject()
    await fetching.catch(() => undefined)
    // An exam fetches all the time, and does not note the fetches in the register.
    const at = (await stat(locateFetchedDesk(work.home, learner).journal).catch(() => undefined))?.mtime
    listener.onPlanned({ learner, isLost: lost.includes(learner), fetchedAt: at })
  }
  if (!(await listener.confirm())) return undefined
  await move(work, lost)
  const learners = work.open.register.learners.filter(({ id }) => chosen.some((one) => one.id === id))
  const prepare = await createMachinePreparer(work)
  const recover = async (seat: SeatOnMachine, learner: ClassMember): Promise<Recovered> => ({
    ...(await recoverSeat(work, seat, learner, await prepare(seat, learner))),
    machine: seat.machine
  })
  return forLearners(work, learners, recover, listener.onDone)
}
