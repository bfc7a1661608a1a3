import * as z from 'zod'
import type { MachineState } from '../engine.ts'

const addressSchema = z.object({ family: z.string(), address: z.string(), scope: z.string() })

/** An instance as LXD and Incus describe it. */
export const instanceSchema = z.object({
  name: z.string(),
  status: z.string(),
  config: z.record(z.string(), z.string()),
  /** Only where it is asked for (`recursion=1`). */
  state: z
    .object({ network: z.record(z.string(), z.object({ addresses: z.array(addressSchema) })).nullish() })
    .nullish()
})
export type Instance = z.infer<typeof instanceSchema>

/** The status of an instance whose freezing was interrupted, for example by the end of the daemon. */
export const halfFrozen = 'Freezing'

const states: Readonly<Record<string, MachineState>> = {
  Running: 'running',
  Ready: 'running',
  Starting: 'running',
  Stopping: 'running',
  Aborting: 'running',
  Thawed: 'running',
  Frozen: 'frozen',
  [halfFrozen]: 'frozen',
  Stopped: 'stopped'
}

/**
 * The state that a status stands for. `Error` means that the container's monitor did not answer in time: the container may
 * well run. So may one with a status that only later versions have.
 */
export const parseInstanceState = (status: string): MachineState => states[status] ?? 'unknown'

/** The IPv4 addresses of an instance that runs. */
export const listAddresses = (instance: Instance): string[] =>
  Object.entries(instance.state?.network ?? {})
    .filter(([nic]) => nic !== 'lo')
    .flatMap(([, nic]) => nic.addresses)
    .filter((address) => address.family === 'inet' && address.scope === 'global')
    .map((address) => address.address)
    .sort()
