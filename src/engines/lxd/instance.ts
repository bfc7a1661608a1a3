import * as z from 'zod'
import type { MachineState } from '../engine.ts'

const addressSchema = z.object({ family: z.string(), address: z.string(), scope: z.string() })

/** LXD and Incus describe an instance in this form. */
export const instanceSchema = z.object({
  name: z.string(),
  status: z.string(),
  config: z.record(z.string(), z.string()),
  /** The state is present only if the request has `recursion=1`. */
  state: z
    .object({ network: z.record(z.string(), z.object({ addresses: z.array(addressSchema) })).nullish() })
    .nullish()
})
export type Instance = z.infer<typeof instanceSchema>

/** An instance has this status if its freezing was interrupted, for example by the end of the daemon. */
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
 * The status `Error` means that the container's monitor did not answer in time, so the container may well run.
 * A container with a status that only later versions have may run too.
 */
export const parseInstanceState = (status: string): MachineState => states[status] ?? 'unknown'

/** Lists the IPv4 addresses of a running instance. */
export const listAddresses = (instance: Instance): string[] =>
  Object.entries(instance.state?.network ?? {})
    .filter(([nic]) => nic !== 'lo')
    .flatMap(([, nic]) => nic.addresses)
    .filter((address) => address.family === 'inet' && address.scope === 'global')
    .map((address) => address.address)
    .sort()
