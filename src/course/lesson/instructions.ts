// Instructions in a lesson tell `verify --lesson` what a learner does without a block. Learners do not see them.

import { isNodeName, type NodeName, nodeNames } from '../../base/topology.ts'

/** An action is something that the learner does between two blocks. */
export type Action =
  /** `run` has a script in place of work by hand. `wait` has a command that is repeated until it succeeds. */
  | { readonly kind: 'run' | 'wait'; readonly nodes: readonly NodeName[]; readonly text: string }
  /** `type` has a line, or a key such as Ctrl-C, for a shell. `see` has a text that the shell has to show. */
  | { readonly kind: 'type' | 'see'; readonly nodes: readonly NodeName[]; readonly text: string }

/** These options say how the next block is run. */
export interface BlockOptions {
  /** The block is left out for this reason. */
  readonly skip?: string
  /** The block has to fail, with this text in its output. */
  readonly fails?: string
  /** The block runs on the first controller on which this command succeeds. */
  readonly on?: string
  /** The lesson continues while the block runs. */
  readonly background?: true
}

export type Instruction =
  | Action
  | { readonly kind: 'options'; readonly options: BlockOptions }
  /** The lesson leaves these checks of the task open until the end of the next task. */
  | { readonly kind: 'later'; readonly checks: readonly string[] }

export const instructionForms: readonly string[] = [
  'run NODES: SCRIPT',
  'wait NODES: COMMAND',
  'type NODES: LINE',
  'see NODES: TEXT',
  'skip: REASON',
  'fails: TEXT',
  'on: COMMAND',
  'background',
  'later: CHECKS'
]

const comment = /^<!-- verify +(?<word>[a-z]+)(?<places>[ \w]*?)(?::(?<text>.*?))?\s*-->\s*$/s

const parseNodes = (places: string): readonly NodeName[] | undefined => {
  const names = places.trim().split(/ +/)
  if (places.trim() === 'each') return nodeNames
  return names.every(isNodeName) ? names.filter(isNodeName) : undefined
}

/** @returns undefined if the comment has none of the `instructionForms` */
export const parseInstruction = (written: string): Instruction | undefined => {
  const { word, places = '', text: rest = '' } = comment.exec(written)?.groups ?? {}
  const text = rest.trim()
  if (word === 'run' || word === 'wait' || word === 'type' || word === 'see') {
    const nodes = parseNodes(places)
    return nodes === undefined || text === '' ? undefined : { kind: word, nodes, text }
  }
  if (places.trim() !== '') return undefined
  if (text === '') return word === 'background' ? { kind: 'options', options: { background: true } } : undefined
  if (word === 'later') return { kind: word, checks: text.split(/[\s,]+/) }
  return word === 'skip' || word === 'fails' || word === 'on'
    ? { kind: 'options', options: { [word]: text } }
    : undefined
}
