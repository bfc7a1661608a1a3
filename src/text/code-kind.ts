import { isNodeName, type NodeName, nodeNames } from '../common/topology.ts'

/**
 * The kinds of code blocks in lessons, written after the opening back-ticks:
 * - `sh`: commands for a shell on a controller
 * - `host`: commands for a shell on the lab host, such as `quorate …`
 * - `output`: the output of a command
 * - `file`: the content of a file
 * - `diagram`: a drawing, or a table laid out by hand
 */
export const codeKinds = ['sh', 'host', 'output', 'file', 'diagram'] as const
export type CodeKind = (typeof codeKinds)[number]

/** The info string of a code block, after its opening back-ticks. */
export interface CodeInfo {
  readonly kind: CodeKind
  /** The controllers that its commands are for: `sh controller1`, `sh each`. None where the learner chooses one. */
  readonly machines: readonly NodeName[]
  /** The word `keep-going`: the block does not stop at a command that fails. */
  readonly keepsGoing?: true
  /** The word `hint`: the block is left out until the learner takes the last hint of its task. */
  readonly isHint?: true
  /** The word that `addBlockIds` adds, without its `#`. */
  readonly id?: string
}

/** Stands in a block where the learner has to fill something in. */
export const gapMark = '____'

/** The parts of a block before, between and behind its gaps. */
export const splitAtGaps = (text: string): readonly string[] => text.split(/(?<!_)____(?!_)/)

export const hasGap = (text: string): boolean => splitAtGaps(text).length > 1

/** Parses the text after the opening back-ticks; undefined if it is none of these. */
export const parseCodeInfo = (info: string): CodeInfo | undefined => {
  const [word = '', ...others] = info.trim().split(/ +/)
  const kind = codeKinds.find((known) => known === word)
  const id = /^#([\da-f]{8})$/.exec(others.at(-1) ?? '')?.[1]
  const places = others.filter((other) => !['hint', 'keep-going', `#${id}`].includes(other))
  const keepsGoing = others.includes('keep-going')
  if (kind === undefined || ((places.length > 0 || keepsGoing) && kind !== 'sh')) return undefined
  const options = {
    ...(keepsGoing && { keepsGoing }),
    ...(others.includes('hint') && { isHint: true as const }),
    ...(id && { id })
  }
  if (places.join() === 'each') return { kind, machines: nodeNames, ...options }
  return places.every(isNodeName) ? { kind, machines: places.filter(isNodeName), ...options } : undefined
}
