// The one record of everything that may explain a failed check. `compare` finds and ranks it, and `failure` puts it into words.

import type { NodeName } from '../common/topology.ts'

/** A known cause of a failure, in the language of the report. */
export interface Diagnosis {
  readonly code: string
  readonly message: string
  /** The controllers that the message names. */
  readonly nodes?: readonly NodeName[]
  /** A command that shows more. */
  readonly look?: string
  /** It names a symptom or several possible causes, so it is shown after everything that is more specific. */
  readonly fallback?: true
  /** It only says in other words what the check has found, so a line of the setup that differs stands before it. */
  readonly symptom?: true
}

export interface FoundLine {
  readonly text: string
  /** The section or block that it stands in, if that is not part of the text. */
  readonly context?: string | undefined
  /** Its number in the file. */
  readonly number?: number | undefined
  /** The controller does not have this line. */
  readonly isMissing?: true
  /** The line that stands in its place on the other controllers, or stood there earlier. */
  readonly replaces?: string | undefined
  /** It is one of the lines by which the finding bears on a failed fact. */
  readonly isDeciding?: true
}

/**
 * Why a file has no effect on its service:
 * - `unreadable`, `unwritable`: the user of the unit may not read the file, or may not write to the folder
 * - `newer`: it was written after the last start or reload of the unit
 * - `untried`: it was written after the unit had failed
 * - `ignored`: its name does not match the `pattern` of the files that are read in its folder
 * - `misplaced`: it has the path of another distribution, and `pattern` names the files that the unit reads
 */
export const fileProblems = ['unreadable', 'unwritable', 'newer', 'untried', 'ignored', 'misplaced'] as const

/** What the UI's shells have seen. */
interface OfShell {
  readonly task: string | undefined
  /** Missing for a command that was typed by hand. Pages count from 1. */
  readonly block?: { readonly id: string; readonly page: number }
  readonly isOfOtherTask?: true
}

export type Source =
  /** The place is the command, and the lines are the end of its output. */
  | (OfShell & { readonly source: 'refused-command' })
  /** The lines are the beginning of the block. */
  | (OfShell & { readonly source: 'missing-block'; readonly ranOn: readonly NodeName[] })
  | { readonly source: 'diagnosis'; readonly diagnosis: Diagnosis }
  /** A service's own messages. The place is the command that shows them. */
  | { readonly source: 'error-output' }
  /** Lines that differ from the two other controllers, which agree, or from all setups that are known to be right. */
  | { readonly source: 'others' | 'right-setups' }
  /** Lines that have changed since the check passed last. Submissions of earlier versions also have `start`: since it first ran. */
  | { readonly source: 'earlier' | 'start'; readonly since: string }
  /** Lines that only add a setting, of which neither the lab nor the failure speaks. */
  | { readonly source: 'addition' }
  /** The lines in effect. If the option `absent` is not set, they have a similar name, or the same name in another section. */
  | { readonly source: 'options'; readonly absent?: string }
  | {
      readonly source: 'file'
      readonly problem: (typeof fileProblems)[number]
      readonly units: readonly string[]
      readonly pattern?: string
      /** The resource with which Pacemaker starts the unit. */
      readonly resource?: string
    }

export type Finding = Source & {
  readonly nodes: readonly NodeName[]
  /** The path of a file or folder, or `firewall`, `units`, `sockets`, `packages`, or the name of a state such as `grants`. */
  readonly place: string
  readonly lines: readonly FoundLine[]
  /** The number of further lines. */
  readonly omitted?: number
  /** The failed facts that it is known to bear on, such as `galera.bound`. */
  readonly facts: readonly string[]
}

export const formatWithContext = ({ context, text }: Pick<FoundLine, 'context' | 'text'>): string =>
  context ? `${context} ${text}` : text

/** The lines that the controller has. */
export const listPresentLines = ({ lines }: Pick<Finding, 'lines'>): readonly string[] =>
  lines.filter(({ isMissing }) => !isMissing).map(formatWithContext)

/** The lines that it lacks, with those that others have replaced. */
export const listAbsentLines = ({ lines }: Pick<Finding, 'lines'>): readonly string[] =>
  lines.flatMap((line) => (line.isMissing ? formatWithContext(line) : (line.replaces ?? [])))

export const listErrorOutput = ({ findings = [] }: { readonly findings?: readonly Finding[] }): readonly Finding[] =>
  findings.filter(({ source }) => source === 'error-output')

export type ShellFinding = Finding & OfShell

export const isOfShell = <Found extends Finding>(finding: Found): finding is Found & OfShell =>
  finding.source === 'refused-command' || finding.source === 'missing-block'
