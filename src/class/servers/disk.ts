// This module measures a server's disk. A pool is a sparse file, so it may promise more room than the real disk has.

import { gibibyte } from '../../engines/amounts.ts'
import { poolName } from '../../engines/lxd/names.ts'
import { choosePoolSize, findPoolFile, readPoolSpace } from '../../engines/lxd/pool.ts'
import { nameMeasuringPool } from '../names.ts'
import type { ClassRegister } from '../store.ts'
import { ensureOnAll, isCreated } from './containers.ts'
import type { ServerMachine } from './reach.ts'
import type { ServerPool } from './server-pool.ts'

/** The sizes are in GiB. */
export interface Disk {
  readonly size: number
  readonly free: number
}

/** A cluster makes no pool while a member is away. Until the next call, only the storage pool's size is known. */
export const ensureMeasuringPool = async (
  serverPool: ServerPool,
  machine: ServerMachine,
  { id }: ClassRegister
): Promise<void> => {
  if ((await serverPool.machinesOf(machine.server)).every(({ isOnline }) => isOnline))
    await ensureOnAll(
      machine,
      '/1.0/storage-pools',
      { name: nameMeasuringPool(id), driver: 'dir', config: {} },
      async () => ({})
    )
}

/** Measures the room in the pool of a machine, or else in the pool that would be made. */
export const fetchDisk = async (
  serverPool: ServerPool,
  machine: ServerMachine,
  { id }: ClassRegister
): Promise<Disk> => {
  const [server, local] = [serverPool.client(machine), serverPool.client(machine, 'default')]
  const spaceOf = async (name: string) =>
    isCreated(await server.find(`/1.0/storage-pools/${name}`)) ? readPoolSpace(local, name) : undefined
  const [pool, real] = await Promise.all([spaceOf(poolName), spaceOf(nameMeasuringPool(id))])
  const reallyFree = real ? real.total - real.used : Number.POSITIVE_INFINITY
  const { total, used } = pool ?? { total: choosePoolSize(reallyFree), used: 0 }
  const isInFile = pool === undefined || (await findPoolFile(local)) !== undefined
  const free = isInFile ? Math.min(total - used, reallyFree) : total - used
  return { size: (used + free) / gibibyte, free: free / gibibyte }
}

/** The limit leaves the instructor time to act, because in a full pool not even deleting works. */
export const isFillingUp = ({ size, free }: Disk): boolean => free < Math.max(3, size * 0.15)
