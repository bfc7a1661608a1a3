import * as z from 'zod'
import { isNodeName, type NodeName } from '../../../base/topology.ts'
import { defineProbe, notUnderstood, splitLines } from '../../probe.ts'
import { en } from './fencing-log.en.ts'
import { zhCN } from './fencing-log.zh-CN.ts'

const wanted = 'Fence \\(|Operation .* targeting .* for |Setting shutdown\\['

export const buildFencingLogCommand = (range: string): string =>
  `journalctl -u pacemaker ${range} -o short --no-hostname -q --no-pager | grep -E '${wanted}' | tail -n 20 | cut -c 1-400`

export interface Fenced {
  readonly target: string
  /** The time is as in the log, such as `10:32:05`. */
  readonly time: string
  /** The client is `pacemaker-controld`, or a tool such as `stonith_admin`. */
  readonly client: string
  /** The client ran on this controller. */
  readonly origin: NodeName
  /** Only the origin logs the scheduler's reason, and a tool has no reason. */
  readonly reason: string | undefined
}

const result = /(\d\d:\d\d:\d\d) .*Operation '(?:reboot|off)' targeting (\S+) by .* for ([\w-]+)\.\d+@(\w+): OK/

/** Reads the successful fencings in the log of one controller, the oldest first. */
export const readFencings = (output: string): readonly Fenced[] => {
  const reasons = new Map<string, string>()
  return splitLines(output).flatMap((line) => {
    const [, planned, why] = /Fence \(\w+\) (\S+) '(.+)'/.exec(line) ?? []
    if (planned !== undefined && why !== undefined) reasons.set(planned, why)
    const [, time = '', target = '', client = '', origin = ''] = result.exec(line) ?? []
    if (!isNodeName(origin)) return []
    const reason = client === 'pacemaker-controld' ? reasons.get(target) : undefined
    reasons.delete(target)
    return [{ target, time, client, origin, reason }]
  })
}

export const fencing = defineProbe({
  id: 'fencing',
  words: { en, 'zh-CN': zhCN },
  sections: { log: { command: buildFencingLogCommand('-n 2000') } },
  // The facts describe the last fencing, unless a node has left the cluster in an orderly way since then.
  facts: {
    log: {
      target: z.string().optional(),
      time: z.string().optional(),
      client: z.string().optional(),
      origin: z.string().optional(),
      reason: z.string().optional()
    }
  },
  absenceShownBy: 'log',
  parse: ({ log }, { node }) => {
    if (log.exitCode !== 0) return notUnderstood
    const last = readFencings(log.output.split(/Setting shutdown\[.* -> [1-9].*/).at(-1) ?? '').at(-1)
    // All nodes log the result. The origin knows most, but it may have had itself fenced.
    const isTold = last !== undefined && (last.origin === node || last.origin === last.target)
    return { kind: 'known', facts: isTold ? last : {} }
  }
})
