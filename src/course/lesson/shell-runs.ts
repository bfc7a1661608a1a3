// These types describe the command log, which has the commands that the UI's shells have seen on a controller.

import { hash } from 'node:crypto'
import type { NodeName } from '../../base/topology.ts'

/** A run is a block of a lesson, a typed command that changes something, or the reference solution of a task. */
export interface ShellRun {
  /** The time is in milliseconds, by the lab host's clock. */
  readonly at: number
  readonly lab: string
  /** This key has the id of the block. */
  readonly block?: string | undefined
  /** A run without a block names the task that the learner was working on. */
  readonly task?: string | undefined
  readonly isSolution?: true | undefined
  /** These words are the result of `digestWords` for the failed command, or for a command that was typed by hand. */
  readonly words?: readonly string[] | undefined
  readonly failure?: { readonly command: string; readonly errorOutput: readonly string[] } | undefined
}

/** Each list is oldest first, with only the last run of each block. An unreachable controller has no list. */
export type CommandLog = Readonly<Partial<Record<NodeName, readonly ShellRun[]>>>

/** Hashes the words of a command. The hashes show whether two commands are alike, but cannot be read. */
export const digestWords = (command: string): readonly string[] => [
  ...new Set(command.match(/[\w./-]+/g)?.map((word) => hash('sha256', word).slice(0, 4)))
]
