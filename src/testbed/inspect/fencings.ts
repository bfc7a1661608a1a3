// A fencing often explains why an experiment has failed, and the output of its steps does not show it.

import { buildFencingLogCommand, type Fenced, readFencings } from '../../probes/systems/pacemaker/fencing-log.ts'

/**
 * Finds the last fencing of each request in the past milliseconds. All controllers log a fencing, maybe in different
 * seconds, but only the controller that asked for it logs the reason.
 */
export const findFencings = async (
  milliseconds: number,
  runOnAll: (command: string) => Promise<readonly { readonly stdout: string }[]>
): Promise<readonly Fenced[]> => {
  const logs = await runOnAll(buildFencingLogCommand(`--since=-${Math.ceil(milliseconds / 1000)}s`))
  const all = logs.flatMap(({ stdout }) => readFencings(stdout))
  return [...Map.groupBy(all, ({ target, origin, client }) => `${target} ${origin} ${client}`).values()]
    .flatMap((same) => same.findLast(({ reason }) => reason !== undefined) ?? same.at(-1) ?? [])
    .toSorted((one, other) => one.time.localeCompare(other.time))
}
