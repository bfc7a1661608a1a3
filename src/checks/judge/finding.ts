// A finding is anything that may explain a failed check. `compare` finds and ranks findings, and `failure` words them.

import type { NodeName } from '../../base/topology.ts'

/** A diagnosis is a known cause of a failure, in the language of the report. */
export interface Diagnosis {
  readonly code: string
  readonly message: string
  /** The message names these controllers. */
  readonly nodes?: readonly NodeName[]
  /** This command shows more. */
  readonly look?: string
  /** A fallback names a symptom or several possible causes, so it is shown after all more specific findings. */
  readonly fallback?: true
  /** A symptom only rephrases what the check has found, so a differing line of the setup is shown before it. */
  readonly symptom?: true
}

export interface FoundLine {
  readonly text: string
  /** The context is the section or block of the line, if the text does not include it. */
  readonly context?: string | undefined
  readonly number?: number | undefined
  /** The controller does not have this line. */
  readonly isMissing?: true
  /** The other controllers have this text in place of the line, or this controller had it earlier. */
  readonly replaces?: string | undefined
  /** The line is one of the lines that connect the finding with a failed fact. */
  readonly isDeciding?: true
}

/**
 * These problems keep a file from having an effect on its service.
 * - `unreadable`, `unwritable`: The user of the unit may not read the file, or may not write to the folder.
 * - `newer`: The file was written after the last start or reload of the unit.
 * - `untried`: The file was written after the unit had failed.
 * - `ignored`: The name of the file does not match the `pattern` of the files that are read in its folder.
 * - `misplaced`: The file has the path of another distribution, and `pattern` names the files that the unit reads.
 */
export const fileProblems = ['unreadable', 'unwritable', 'newer', 'untried', 'ignored', 'misplaced'] as const

/** The findings from the command log have these properties. */
interface OfShell {
  readonly task: string | undefined
  /** The block is missing for a command that was typed by hand. Pages count from 1. */
  readonly block?: { readonly id: string; readonly page: number }
  readonly isOfOtherTask?: true
}

export type Source =
  /** The place is the command, and the lines are the end of its output. */
  | (OfShell & { readonly source: 'refused-command' })
  /** The lines are the beginning of the block. */
  | (OfShell & { readonly source: 'missing-block'; readonly ranOn: readonly NodeName[] })
  | { readonly source: 'diagnosis'; readonly diagnosis: Diagnosis }
  /** The lines are a service's own messages, and the place is the command that shows them. */
  | { readonly source: 'error-output' }
  /** The lines differ from the two other controllers, which agree, or from all setups that are known to be right. */
  | { readonly source: 'others' | 'right-setups' }
  /** The lines have changed since the check passed last. In old submissions, `start` counts from its first run. */
  | { readonly source: 'earlier' | 'start'; readonly since: string }
  /** The lines only add a setting, which neither the lab nor the failure mentions. */
  | { readonly source: 'addition' }
  /** The lines are in effect. If the option named in `absent` is unset, they have a similar name or another section. */
  | { readonly source: 'options'; readonly absent?: string }
  | {
      readonly source: 'file'
      readonly problem: (typeof fileProblems)[number]
      readonly units: readonly string[]
      readonly pattern?: string
      /** Pacemaker starts the unit with this resource. */
      readonly resource?: string
    }

export type Finding = Source & {
  readonly nodes: readonly NodeName[]
  /** The place is a path, or `firewall`, `units`, `sockets`, `packages`, or the name of a state such as `grants`. */
  readonly place: string
  readonly lines: readonly FoundLine[]
  /** This many further lines are left out. */
  readonly omitted?: number
  /** The finding is known to affect these failed facts, such as `galera.bound`. */
  readonly facts: readonly string[]
}

export const formatWithContext = ({ context, text }: Pick<FoundLine, 'context' | 'text'>): string =>
  context ? `${context} ${text}` : text

export const listPresentLines = ({ lines }: Pick<Finding, 'lines'>): readonly string[] =>
  lines.filter(({ isMissing }) => !isMissing).map(formatWithContext)

/** Lists the lines that the controller lacks, including the lines that other lines have replaced. */
export const listAbsentLines = ({ lines }: Pick<Finding, 'lines'>): readonly string[] =>
  lines.flatMap((line) => (line.isMissing ? formatWithContext(line) : (line.replaces ?? [])))

export const listErrorOutput = ({ findings = [] }: { readonly findings?: readonly Finding[] }): readonly Finding[] =>
  findings.filter(({ source }) => source === 'error-output')

export type ShellFinding = Finding & OfShell

export const isOfShell = <Found extends Finding>(finding: Found): finding is Found & OfShell =>
  finding.source === 'refused-command' || finding.source === 'missing-block'
