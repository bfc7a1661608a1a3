// What the UI's shells have seen on a controller.

import { hash } from 'node:crypto'
import type { NodeName } from '../../common/topology.ts'

/** A block of a lesson, a command that was typed by hand and changes something, or the reference solution of a task. */
export interface ShellRun {
  /** By the lab host's clock, in milliseconds. */
  readonly at: number
  readonly lab: string
  /** The id of the block. */
  readonly block?: string | undefined
  /** Without a block: the task in hand. */
  readonly task?: string | undefined
  readonly isSolution?: true | undefined
  /** `digestWords` of the failed command, or of one that was typed by hand. */
  readonly words?: readonly string[] | undefined
  readonly failure?: { readonly command: string; readonly errorOutput: readonly string[] } | undefined
}

/** Oldest first, with only the last run of each block. A controller that could not be asked is missing. */
export type CommandLog = Readonly<Partial<Record<NodeName, readonly ShellRun[]>>>

/** Enough to tell whether two commands are alike, and too little to read them. */
export const digestWords = (command: string): readonly string[] => [
  ...new Set(command.match(/[\w./-]+/g)?.map((word) => hash('sha256', word).slice(0, 4)))
]
