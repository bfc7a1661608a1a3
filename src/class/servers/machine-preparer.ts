// A machine of a server is prepared once in a call, when the first of its learners needs it.

import pLimit from 'p-limit'
import type { Building } from '../acts.ts'
import { findDesksCourse } from '../course.ts'
import type { CallWork } from '../open.ts'
import { loadRulesAndWarn } from '../rules.ts'
import type { SeatOnMachine } from '../seats/seat.ts'
import type { ClassMember } from '../store.ts'
import { type ClassShipment, prepareMachine, prepareShipment, updateMachine } from './prepare-machine.ts'
import type { ServerMachine } from './reach.ts'

/** A use case calls this function for each seat, and gets what the building of that seat needs. */
type Prepare<T> = (seat: SeatOnMachine, learner: ClassMember) => Promise<T>

const onceForEachMachine = async <T extends object>(
  work: CallWork,
  use: (machine: ServerMachine, shipment: ClassShipment) => Promise<T>
): Promise<Prepare<T & Omit<Building, 'lowLevel'>>> => {
  const { adjustmentsOf } = await loadRulesAndWarn(work)
  const shipment = await prepareShipment(work.home, work.open.register, findDesksCourse(work))
  const prepared = new Map<string, Promise<T>>()
  // The machines take turns, because they share the image that is built here, and members of a cluster share a pool.
  const inTurn = pLimit(1)
  return async ({ machine }, learner) => {
    const key = `${machine.server.fingerprint} ${machine.member}`
    const preparing = prepared.getOrInsertComputed(key, () =>
      inTurn(() => {
        work.report({ kind: 'preparing', machine: machine.name })
        return use(machine, shipment)
      })
    )
    return { ...shipment, ...(await preparing), adjustments: adjustmentsOf(learner) }
  }
}

/** The returned function makes a machine ready for new seats. */
export const createMachinePreparer = (work: CallWork): Promise<Prepare<Building>> =>
  onceForEachMachine(work, async (machine, shipment) => {
    const { serverPool, open, job, report } = work
    const { lowLevel, buffersCommand } = await prepareMachine(serverPool, machine, open.register, shipment, job)
    if (lowLevel === 'allow') report({ kind: 'low-level-allowed', machine: machine.name })
    if (buffersCommand) report({ kind: 'low-buffers', machine: machine.name, command: buffersCommand })
    return { lowLevel }
  })

/** The returned function gives a machine the present program and course. */
export const createMachineUpdater = (work: CallWork): Promise<Prepare<Omit<Building, 'lowLevel'>>> =>
  onceForEachMachine(work, async (machine, shipment) => {
    await updateMachine(work.serverPool, machine, work.open.register, shipment, work.job)
    return {}
  })
