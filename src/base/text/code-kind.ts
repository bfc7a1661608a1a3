import { isNodeName, type NodeName, nodeNames } from '../topology.ts'

/**
 * A code block in a lesson has one of these kinds, written after the opening back-ticks:
 * - `sh`: commands for a shell on a controller
 * - `host`: commands for a shell on the lab host, such as `quorate …`
 * - `output`: the output of a command
 * - `file`: the content of a file
 * - `diagram`: a drawing, or a table laid out by hand
 */
export const codeKinds = ['sh', 'host', 'output', 'file', 'diagram'] as const
export type CodeKind = (typeof codeKinds)[number]

/** The info string of a code block stands after its opening back-ticks. */
export interface CodeInfo {
  readonly kind: CodeKind
  /** The commands are for these controllers (`sh controller1`, `sh each`). With an empty list, the learner chooses. */
  readonly machines: readonly NodeName[]
  /** With the word `keep-going`, the block does not stop at a command that fails. */
  readonly keepsGoing?: true
  /** With the word `hint`, the block is left out until the learner takes the last hint of its task. */
  readonly isHint?: true
  /** The id is the word that `addBlockIds` adds, without its `#`. */
  readonly id?: string
}

/** This mark stands in a block where the learner has to fill something in. */
export const gapMark = '____'

/** Returns the parts of a block before, between and after its gaps. */
export const splitAtGaps = (text: string): readonly string[] => text.split(/(?<!_)____(?!_)/)

export const hasGap = (text: string): boolean => splitAtGaps(text).length > 1

/** Parses the text after the opening back-ticks. @returns undefined if the text is no valid info string */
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
