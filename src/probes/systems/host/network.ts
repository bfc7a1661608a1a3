import * as z from 'zod'
import { type NodeAddresses, type NodeName, nodeNames } from '../../../base/topology.ts'
import type { ProbeContext } from '../../context.ts'
import { defineProbe, keepLines, notUnderstood, type SectionOutput, splitLines } from '../../probe.ts'
import { en } from './network.en.ts'
import { zhCN } from './network.zh-CN.ts'

const controllers = z.array(z.enum(nodeNames))

const targets = ({ node, topology }: ProbeContext): readonly string[] =>
  nodeNames.filter((name) => name !== node).flatMap((name) => Object.values(topology.nodes[name]))

/**
 * This probe tests the networks between the controllers. It is separate from `host`, so that only checks about networks
 * wait for machines that do not answer.
 */
export const network = defineProbe({
  id: 'network',
  words: { en, 'zh-CN': zhCN },
  sections: {
    rounds: {
      command: (context) =>
        `for a in ${targets(context).join(' ')}; do printf 'to %s\\n%s\\n' $a "$(ping -n -q -c 3 -i 0.002 -w 1 $a 2>&1)" & done; wait`,
      waits: true,
      excerpt: keepLines(/^(?:to|rtt|\d+ packets) /)
    }
  },
  facts: {
    rounds: {
      /** These other controllers do not answer a ping at their management address. */
      managementSilent: controllers,
      /** These other controllers do not answer a ping at their cluster address. */
      clusterSilent: controllers,
      /**
       * This value is the longest round-trip time to another controller that answers, in milliseconds: the best of
       * three pings, over both networks. The HA guide asks for at most 2.
       */
      slowest: z.number().optional()
    }
  },
  absenceShownBy: 'rounds',
  parse: (sections, context) => {
    const { node, topology } = context
    const rounds = readRounds(sections.rounds, targets(context))
    if (!rounds) return notUnderstood
    const others = nodeNames.filter((name) => name !== node)
    const silent = (net: keyof NodeAddresses) => (name: NodeName) => !rounds.has(topology.nodes[name][net])
    return {
      kind: 'known',
      facts: {
        managementSilent: others.filter(silent('management')),
        clusterSilent: others.filter(silent('cluster')),
        slowest: rounds.size === 0 ? undefined : Math.max(...rounds.values())
      }
    }
  }
})

/** Reads the round-trip milliseconds of each address that answered. A missing block of output gives undefined. */
const readRounds = (
  { output, exitCode }: SectionOutput,
  wanted: readonly string[]
): ReadonlyMap<string, number> | undefined => {
  if (exitCode !== 0) return undefined
  const blocks = output.split(/^to /m).slice(1).map(splitLines)
  const addresses = blocks.map(([address = '']) => address)
  if (addresses.length !== wanted.length || !wanted.every((address) => addresses.includes(address))) return undefined
  const isPing = blocks.every((lines) => lines.some((line) => /\d+ packets transmitted|unreachable/i.test(line)))
  if (!isPing) return undefined
  return new Map(
    blocks.flatMap(([address = '', ...lines]) => {
      const best = /^rtt min\/avg\/max\/mdev = (?<best>\d+(?:\.\d+)?)\//m.exec(lines.join('\n'))?.groups?.['best']
      return best === undefined ? [] : [[address, Number(best)] as const]
    })
  )
}
