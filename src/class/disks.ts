// This module watches the disks of all machines that a class has seats on.

import { environmentError, QuorateError } from '../base/errors.ts'
import { fetchCapacity } from './servers/capacity.ts'
import { type Disk, fetchDisk } from './servers/disk.ts'
import { computeMissingDisk } from './servers/placement.ts'
import type { ClassMember } from './store.ts'
import { type ClassWork, getMachineKey } from './work.ts'

interface MachineDisk extends Disk {
  readonly server: string
  readonly learners: number
}

/** Asks the machines of these learners about their disks. A machine that does not answer is left out. */
export const fetchDisks = async (
  { open, serverPool }: ClassWork,
  learners: readonly ClassMember[]
): Promise<readonly MachineDisk[]> => {
  const ask = async ([first, ...others]: readonly ClassMember[]): Promise<readonly MachineDisk[]> => {
    if (first === undefined) return []
    try {
      return await serverPool.at(first.seat, async (machine) => [
        { ...(await fetchDisk(serverPool, machine, open.register)), server: machine.name, learners: others.length + 1 }
      ])
    } catch (error) {
      if (error instanceof QuorateError) return []
      throw error
    }
  }
  return (await Promise.all([...Map.groupBy(learners, ({ seat }) => getMachineKey(seat)).values()].map(ask))).flat()
}

/** Three controllers with every service of the course take at most this many GiB. */
export const largestExam = 4

/** Learners can save no snapshot with fewer free GiB. */
const leastFree = 1

/**
 * @param each is the size of one saved exam in GiB
 * @throws environment error `class-exam-no-room`
 */
export const requireRoomForExam = async (
  work: ClassWork,
  learners: readonly ClassMember[],
  each: number
): Promise<void> => {
  const machines = (await fetchDisks(work, learners))
    .map((disk) => ({ ...disk, needed: disk.learners * each + leastFree }))
    .filter(({ free, needed }) => free < needed)
  if (machines.length > 0) throw environmentError('class-exam-no-room', { each, machines })
}

/**
 * Changes the GiB that each learner reserves. The seats need no change, because they share their server's pool.
 * @throws environment error `class-disk-no-room`
 */
export const resizeSeats = async ({ open, serverPool }: ClassWork, disk: number): Promise<void> => {
  const seats = disk > open.register.disk ? open.register.learners.map(({ seat }) => seat) : []
  const machines = await Promise.all(
    [...new Map(seats.map((seat) => [getMachineKey(seat), seat])).values()].map((seat) =>
      serverPool.at(seat, async (machine) => ({
        server: machine.name,
        missing: computeMissingDisk(await fetchCapacity(serverPool, machine, { ...open.register, disk }))
      }))
    )
  )
  const short = machines.filter(({ missing }) => missing > 0)
  if (short.length > 0) throw environmentError('class-disk-no-room', { disk, now: open.register.disk, machines: short })
  await open.change({ disk })
}
