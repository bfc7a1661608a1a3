import * as z from 'zod'
import { gibibyte } from '../../engines/amounts.ts'
import type { LxdClient } from '../../engines/lxd/client.ts'
import { retryWhileRefused } from '../../engines/lxd/errors.ts'
import { nameSeatParts, seatKeys } from '../names.ts'
import { type ClassRegister, listSeats } from '../store.ts'
import { fetchDisk } from './disk.ts'
import type { Capacity } from './placement.ts'
import { runOnServer, type ServerMachine } from './reach.ts'
import type { ServerPool } from './server-pool.ts'

const resourcesSchema = z.object({
  cpu: z.object({ total: z.number() }),
  memory: z.object({ total: z.number(), used: z.number() })
})
const projectsSchema = z.array(z.object({ name: z.string(), config: z.record(z.string(), z.string()) }))

/** The engine lists all hardware for this call, which sometimes fails on a busy server, for example at a card. */
export const fetchResources = async (machine: Pick<LxdClient, 'get'>): Promise<z.infer<typeof resourcesSchema>> => {
  const ask = (): Promise<unknown> => machine.get('/1.0/resources')
  return resourcesSchema.parse(await retryWhileRefused(/^Failed to retrieve/, { limit: 5000, interval: 200 }, ask))
}

/** Asks a machine for its capacity. The planned seats of this class count, although the machine lacks them yet. */
export const fetchCapacity = (
  serverPool: ServerPool,
  machine: ServerMachine,
  register: ClassRegister
): Promise<Capacity & { readonly cores: number }> =>
  runOnServer(machine.name, async () => {
    const [server, local] = [serverPool.client(machine), serverPool.client(machine, 'default')]
    const { cpu, memory } = await fetchResources(local)
    const projects = projectsSchema.parse(await server.get('/1.0/projects?recursion=1'))
    const own: readonly string[] = register.learners
      .flatMap(listSeats)
      .filter(
        (seat) =>
          seat.exam === undefined && seat.server === machine.server.fingerprint && seat.member === machine.member
      )
      .map(({ id }) => nameSeatParts(id).project)
    const others = projects.filter(
      ({ name, config }) => !own.includes(name) && config[seatKeys.member] === machine.member
    )
    const reserved = (kind: 'memory' | 'disk'): number =>
      others.reduce((sum, { config }) => sum + (Number(config[seatKeys[kind]]) || 0), own.length * register[kind])
    const { size, free } = await fetchDisk(serverPool, machine, register)
    return {
      cores: cpu.total,
      memory: memory.total / gibibyte,
      available: (memory.total - memory.used) / gibibyte,
      disk: size,
      freeDisk: free,
      reserved: { memory: reserved('memory'), disk: reserved('disk') }
    }
  })
