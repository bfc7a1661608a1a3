import { type SectionOutput, splitLines } from '../../probe.ts'
import type { ConfiguredNode } from './configuration.ts'

/** The configuration map (cmap) of the running corosync has keys and values as text. */
export type Cmap = ReadonlyMap<string, string>

/** Reads `corosync-cmapctl`. The result is undefined if corosync did not answer. */
export const readCmap = ({ output, exitCode }: SectionOutput): Cmap | undefined => {
  if (exitCode !== 0) return undefined
  const values = new Map(
    splitLines(output).flatMap((line) => {
      const [, key, value] = /^([a-z][\w.-]{1,200}) \([a-z]{1,3}\d{0,2}\) = (.{0,200})$/.exec(line) ?? []
      return key === undefined || value === undefined ? [] : [[key, value.trim()] as const]
    })
  )
  return values.size > 0 ? values : undefined
}

export const readCmapNumber = (cmap: Cmap | undefined, key: string): number | undefined => {
  const value = cmap?.get(key)
  return value !== undefined && /^\d{1,10}$/.test(value) ? Number(value) : undefined
}

export const readCmapNodes = (cmap: Cmap): readonly ConfiguredNode[] => {
  const nodes = new Map<string, { id: string; name: string; addresses: Map<number, string> }>()
  for (const [key, value] of cmap) {
    const [, at, field = ''] = /^nodelist\.node\.(\d{1,3})\.(\w+)$/.exec(key) ?? []
    if (at === undefined) continue
    const node = nodes.getOrInsertComputed(at, () => ({ id: '', name: '', addresses: new Map<number, string>() }))
    const link = /^ring([0-7])_addr$/.exec(field)?.[1]
    if (field === 'nodeid') node.id = value
    else if (field === 'name') node.name = value
    else if (link !== undefined) node.addresses.set(Number(link), value)
  }
  return [...nodes.values()]
}

/** Reads `corosync-quorumtool -s`. Returns undefined if votequorum is not running, or the output is incomplete. */
export const readQuorum = ({ output, exitCode }: SectionOutput) => {
  const line = (name: string): string | undefined => new RegExp(`^${name}: +(.{0,200})$`, 'm').exec(output)?.[1]?.trim()
  const number = (name: string): number | undefined => {
    const digits = /^\d{1,6}/.exec(line(name) ?? '')?.[0]
    return digits === undefined ? undefined : Number(digits)
  }
  const [votes, expectedVotes, quorum] = [number('Total votes'), number('Expected votes'), number('Quorum')]
  const word = line('Quorate')
  const flags = line('Flags')
  // corosync-quorumtool exits with 2 if the partition is not quorate.
  if ((exitCode !== 0 && exitCode !== 2) || flags === undefined || (word !== 'Yes' && word !== 'No')) return undefined
  if (votes === undefined || expectedVotes === undefined || quorum === undefined) return undefined
  // The table of members is at the end: without it the output is incomplete.
  if (!/^ +\d+ +\d+ .*\(local\)$/m.test(output)) return undefined
  return { quorate: word === 'Yes', votes, expectedVotes, quorum }
}

export interface Link {
  readonly address: string
  /** These identifiers belong to the connected nodes, including this node. `of` nodes should be connected. */
  readonly connected: readonly string[]
  readonly of: number
}

/** Reads `corosync-cfgtool -s` of corosync 3.0 and 3.1. The result is undefined if corosync did not answer. */
export const readLinks = ({
  output,
  exitCode
}: SectionOutput): { transport: string; all: readonly Link[] } | undefined => {
  const transport = /^Local node ID \d+(?:, transport (\w{1,20}))?$/m.exec(output)
  if (exitCode !== 0 || transport === null) return undefined
  const all = output
    .split(/^LINK ID /m)
    .slice(1)
    .map((block) => {
      const nodes = [...block.matchAll(/^\s+nodeid:?\s+(\d{1,10}):\s+(\S.*)$/gm)]
      return {
        address: /^\s+addr\s*= (\S{1,60})\s*$/m.exec(block)?.[1] ?? '',
        connected: nodes.flatMap(([, id, words]) =>
          id !== undefined && /^(?:localhost|connected)\b|\bconnected:1\b/.test(words ?? '') ? [id] : []
        ),
        of: nodes.length
      }
    })
  return { transport: transport[1] ?? 'knet', all }
}
