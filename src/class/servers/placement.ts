// This module chooses a machine for each learner.

/** The amounts are in GiB. */
export interface Amounts {
  readonly memory: number
  readonly disk: number
}

/** The capacity of a machine is in GiB. */
export interface Capacity {
  readonly memory: number
  /** No program uses this memory now. */
  readonly available: number
  /** This number is the size of the machine's pool. Without it, only memory counts. */
  readonly disk: number | undefined
  /** Other testbeds and saved exams fill the pool, too, and have reserved nothing. */
  readonly freeDisk?: number | undefined
  /** The machine's seats of all classes have reserved these amounts, whether they run or not. */
  readonly reserved: Amounts
}

/** These amounts stay free for the system, the engine and the template. */
const spare: Amounts = { memory: 2, disk: 2 }

const freeMemory = ({ memory, available, reserved }: Capacity): number =>
  Math.min(memory - spare.memory - reserved.memory, available)

/** Counts how many more learners fit on a machine. */
export const countSeatsLeft = (capacity: Capacity, each: Amounts): number => {
  const { disk: size, freeDisk = Number.POSITIVE_INFINITY, reserved } = capacity
  const disk = size === undefined ? Number.POSITIVE_INFINITY : Math.min(size - spare.disk - reserved.disk, freeDisk)
  return Math.max(0, Math.floor(Math.min(freeMemory(capacity) / each.memory, disk / each.disk) + 1e-9))
}

/** Computes the GiB that a machine's pool lacks for the reserved disk space. */
export const computeMissingDisk = ({ disk = Number.POSITIVE_INFINITY, reserved }: Capacity): number =>
  Math.max(0, reserved.disk + spare.disk - disk)

/** Gives each of `count` learners the machine with the most free memory. Returns undefined if not all fit. */
export const placeLearners = <T>(
  machines: ReadonlyMap<T, Capacity>,
  count: number,
  each: Amounts
): readonly T[] | undefined => {
  const rooms = [...machines].map(([machine, capacity]) => ({
    machine,
    free: freeMemory(capacity),
    left: countSeatsLeft(capacity, each)
  }))
  const chosen: T[] = []
  while (chosen.length < count) {
    const [best] = rooms.filter(({ left }) => left > 0).toSorted((one, other) => other.free - one.free)
    if (best === undefined) return undefined
    best.free -= each.memory
    best.left -= 1
    chosen.push(best.machine)
  }
  return chosen
}

/** A machine grades at most this many copies at once. */
export const maxCopies = 16

/** With fewer cores, right solutions miss the time limits of their experiments. */
const coresPerCopy = 2

/** Counts how many copies a machine grades at once. Learners are at work on the machine, and keep their memory. */
export const countCopies = (
  {
    cores,
    available,
    freeDisk = Number.POSITIVE_INFINITY
  }: Pick<Capacity, 'available' | 'freeDisk'> & { readonly cores: number },
  seat: Amounts
): number =>
  Math.max(1, Math.floor(Math.min(maxCopies, cores / coresPerCopy, available / seat.memory, freeDisk / seat.disk)))

/** Finds the largest memory per learner with which all fit, in steps of 0.1 GiB. Below 1 GiB, no seat works. */
export const findFittingMemory = (
  capacities: readonly Capacity[],
  count: number,
  { memory, disk }: Amounts
): number | undefined => {
  for (let tenths = Math.floor(memory * 10); tenths >= 10; tenths -= 1) {
    const each = { memory: tenths / 10, disk }
    if (capacities.reduce((sum, capacity) => sum + countSeatsLeft(capacity, each), 0) >= count) return each.memory
  }
  return undefined
}
