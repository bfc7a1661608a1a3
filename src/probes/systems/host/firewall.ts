import { type SectionOutput, splitLines } from '../../probe.ts'

const maxDrops = 10

interface Firewall {
  readonly firewallDrops: string[] | undefined
  readonly firewallCuts: string[] | undefined
}

/**
 * Reads `nft list ruleset` of nftables 1.0: one rule a line, inside chains. The rules of iptables-nft look the same.
 * Without rules nft prints nothing.
 * @param prefix is the first half of the testbed's addresses, such as `10.77`
 */
export const readFirewall = ({ output, exitCode }: SectionOutput, prefix: string): Firewall => {
  const unknown = { firewallDrops: undefined, firewallCuts: undefined }
  const open: string[] = []
  const drops: string[] = []
  const cuts: string[] = []
  // These chains have let in packets of the testbed. What they refuse further down is meant for other machines.
  const admitting = new Set<string>()
  for (const line of splitLines(output).map((text) => text.trim())) {
    if (line === '' || line.startsWith('#')) continue
    if (line === '}') {
      if (open.pop() === undefined) return unknown
    } else if (line.endsWith('{')) open.push(line)
    // A line outside of tables is an error message.
    else if (open.length === 0) return unknown
    else {
      const chain = /^chain (?<name>\S+) \{$/.exec(open.at(-1) ?? '')?.groups?.['name']
      if (chain === undefined) continue
      const isHead = line.startsWith('type ')
      if (isHead ? line.includes('policy drop;') : isRefusal(line)) drops.push(`${chain}: ${plain(line)}`)
      if (isHead) continue
      const isOfLab = line.includes(` ${prefix}.`) || line.includes(`{ ${prefix}.`)
      if (isOfLab && /\saccept(?:\s|$)/.test(line)) admitting.add(open.join(' '))
      if (isRefusal(line) && (isOfLab || !admitting.has(open.join(' '))) && picksOut(line, isOfLab)) {
        cuts.push(`${chain}: ${plain(line)}`)
      }
    }
  }
  const isWhole = exitCode === 0 && open.length === 0
  return isWhole ? { firewallDrops: drops.slice(0, maxDrops), firewallCuts: cuts.slice(0, maxDrops) } : unknown
}

/**
 * Tells whether a rule refuses certain packets that a machine of the testbed may send. A rule without conditions
 * refuses by default, any sound firewall refuses broken or excess packets, and other addresses do not matter.
 */
const picksOut = (rule: string, isOfLab: boolean): boolean => {
  const conditions = plain(rule)
    .replace(/"[^"]*"/g, '')
    .replace(/\b(?:log|counter|comment)\b.*?(?=drop|reject)/, '')
    .replace(/\b(?:drop|reject)\b.*$/, '')
    .trim()
  if (conditions === '' || /ct state |limit rate|!=/.test(conditions)) return false
  return isOfLab || !/\b(?:saddr|daddr) /.test(conditions)
}

const isRefusal = (rule: string): boolean => /(?:^|\s)(?:drop|reject)(?:\s|$)/.test(rule.replace(/"[^"]*"/g, ''))

/** Removes the counters, which change all the time. */
const plain = (rule: string): string => rule.replace(/counter packets \d+ bytes \d+ /g, '').slice(0, 120)
