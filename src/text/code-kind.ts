import { isNodeName, type NodeName, nodeNames } from '../topology.ts'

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
  /** The controllers that its commands are for: `sh controller1`, `sh each`. None where a learner stays on the last one. */
  readonly machines: readonly NodeName[]
}

/** Parses the text after the opening back-ticks; undefined if it is none of these. */
export const parseCodeInfo = (info: string): CodeInfo | undefined => {
  const [word = '', ...places] = info.trim().split(/ +/)
  const kind = codeKinds.find((known) => known === word)
  if (kind === undefined || (places.length > 0 && kind !== 'sh')) return undefined
  if (places.join() === 'each') return { kind, machines: nodeNames }
  return places.every(isNodeName) ? { kind, machines: places.filter(isNodeName) } : undefined
}
