// This module checks the kernel's limits for a server's seats. The engine does not tell them, so a container is asked.

import { environmentError } from '../../base/errors.ts'
import { areSignalsDenied, signalTrial } from '../../engines/lxd/apparmor.ts'
import type { LxdClient } from '../../engines/lxd/client.ts'
import {
  buildRaiseCommand,
  getLimitFile,
  judgeLimit,
  kernelLimits,
  socketBuffers
} from '../../engines/lxd/kernel-limits.ts'
import { removeInstance } from '../../engines/lxd/template.ts'
import { ensureContainer, runInInstance, switchInstance } from './containers.ts'
import type { ServerMachine } from './reach.ts'

/** Desk and gate together use about as much as a fourth controller. */
export const controllersPerSeat = 4

/** The script prints a line for each limit, which is empty if the kernel lacks the limit. */
export const limitsScript = kernelLimits
  .map((limit) => `${limit.command ?? `cat ${getLimitFile(limit)}`} 2>/dev/null || echo`)
  .join('\n')

/**
 * @param printed is the output of `limitsScript` and `signalTrial`
 * @returns the command that raises the socket buffers, if only they are too low. Labs without Corosync still work
 * @throws environment error `class-kernel-limits` or `apparmor-switch`
 */
export const judgeKernel = (server: string, printed: string, seats: number): string | undefined => {
  if (areSignalsDenied(printed)) throw environmentError('apparmor-switch', { server })
  const lines = printed.split('\n')
  const controllers = seats * controllersPerSeat
  const low = kernelLimits
    .flatMap((limit, index) => judgeLimit(limit, lines[index], controllers) ?? [])
    .filter(({ isEnough }) => !isEnough)
  if (low.length === 0) return undefined
  const command = buildRaiseCommand(
    low.map(({ limit }) => limit),
    controllers
  )
  if (low.every(({ limit }) => socketBuffers.includes(limit))) return command
  throw environmentError('class-kernel-limits', {
    server,
    count: seats,
    limits: low.map(({ limit, value }) => `${limit.name}=${value}`).join(', '),
    command
  })
}

/**
 * Seats are built a few at a time, so low limits would otherwise show only when the whole class starts.
 * @returns the result of `judgeKernel`
 * @throws environment error `class-kernel-limits`
 */
export const checkKernel = async (
  client: LxdClient,
  { machine, hash, seats }: { readonly machine: ServerMachine; readonly hash: string; readonly seats: number },
  signal: AbortSignal
): Promise<string | undefined> => {
  const name = `limits-${machine.members.indexOf(machine.member ?? '') + 1}`
  await ensureContainer(client, { machine, hash }, { name, config: {}, devices: {} }, signal)
  await switchInstance(client, name, 'Running')
  const printed = await runInInstance(client, name, `${limitsScript}\n${signalTrial}`, { signal })
  await removeInstance(client, name, signal)
  return judgeKernel(machine.name, printed, seats)
}
