import type { NodeName } from '../common/topology.ts'
import type { ProgressSign } from '../probe/probe.ts'

/**
 * - `pass`: the facts are as expected
 * - `fail`: they are not
 * - `not-yet`: the learner has not begun, for example because the package is not installed
 * - `blocked`: another check has to pass first
 * - `error`: the facts could not be found out; never counts as a pass
 */
export const outcomes = ['pass', 'fail', 'not-yet', 'blocked', 'error'] as const
export type Outcome = (typeof outcomes)[number]

/** A command that shows the facts of a check, and the beginning of its output without control characters. */
export interface Evidence {
  readonly node: NodeName
  readonly command: string
  readonly excerpt: string
}

/** A known cause of a failure, in the language of the report. */
export interface Diagnosis {
  readonly code: string
  readonly message: string
  /** A command that shows more. */
  readonly look?: string
  /** It names a symptom or several possible causes, so it is shown after everything that is more specific. */
  readonly fallback?: true
  /** It only says in other words what the check has found, so a line of the setup that differs stands before it. */
  readonly symptom?: true
}

/** A system's own message about a failure, without control characters. */
export interface ErrorOutput {
  readonly node: NodeName
  /** The command that shows it. */
  readonly command: string
  readonly lines: readonly string[]
}

/**
 * A difference in the setup of a controller on which a check failed. It may be the cause of the failure; nothing says that it
 * is.
 */
export interface Difference {
  /**
   * `others`: from the two other controllers, which agree. `earlier`: from the time when the check passed last. `start`:
   * from the time when it was judged first, if it has never passed.
   */
  readonly from: 'others' | 'earlier' | 'start'
  readonly node: NodeName
  /** The path of a file, or `firewall`, `units`, `sockets`, `packages`, or the name of a state such as `grants`. */
  readonly place: string
  /** Lines that only this controller has, or has only now. */
  readonly here: readonly string[]
  /** Lines that the others have, or that it had earlier. */
  readonly there: readonly string[]
  /** The number of further lines that differ. */
  readonly omitted?: number
  /** The time of `earlier` or `start`. */
  readonly since?: string
}

/** Lines of a configuration file that decide what a failed check has observed. */
export interface OptionLines {
  readonly node: NodeName
  readonly file: string
  /** Each begins with its number. */
  readonly lines: readonly string[]
  /** An option that no line sets. The lines have a similar name then, or the same name in another section. */
  readonly absent?: string
}

/** A file that has no effect on its service. */
export type FileProblem = { readonly node: NodeName; readonly path: string } & (
  | {
      /** The user of the unit may not read the file, or may not write to the folder. */
      readonly kind: 'unreadable' | 'unwritable'
      readonly unit: string
      /** The mode and the owner of the file, and of the folders above it that not everybody may enter. */
      readonly modes: readonly string[]
    }
  /** It was written after the last start or reload of the unit. */
  | { readonly kind: 'newer'; readonly unit: string }
  /** It was written after the unit had failed. With `resource`, Pacemaker starts the unit. */
  | { readonly kind: 'untried'; readonly unit: string; readonly resource?: string }
  /** Its name does not match the pattern of the files that are read in its folder. */
  | { readonly kind: 'ignored'; readonly pattern: string }
  /** It has the path of another distribution. `pattern` names the files that the unit reads. */
  | { readonly kind: 'misplaced'; readonly unit: string; readonly pattern: string }
)

/** A fact of a controller that no setup which is known to be right has. */
export interface Unusual {
  readonly node: NodeName
  /** Such as `galera.restartNeeded`. */
  readonly fact: string
  /** Its name and its value, in the language of the report. */
  readonly text: string
}

/** The settings at one place in which a controller differs from all setups that are known to be right. */
export interface OtherSettings {
  readonly node: NodeName
  /** As in a difference, or the folder of a file that the controller lacks. */
  readonly place: string
  /** The controller's lines that no right setup has. */
  readonly lines: readonly string[]
  /** The names of settings that every right setup has, without their values. */
  readonly missing: readonly string[]
}

/** Lines of a file that only add settings, of which neither the lab nor the failure speaks. */
export type Addition = Omit<OtherSettings, 'missing'>

/** The place of a line of a difference, or of other settings, in its file. */
export interface LinePosition {
  readonly node: NodeName
  readonly file: string
  /** As in the difference, with its section before it. */
  readonly line: string
  readonly number: number
  /** As it is written. */
  readonly text: string
}

/** A fact that is not as expected, in the language of the report. */
export interface Mismatch {
  /** Missing where the values are whole statements, such as "memcached is not running". */
  readonly name?: string
  readonly found: readonly { readonly value: string; readonly nodes: readonly NodeName[] }[]
  /** Missing where it would only be the opposite of what was found. */
  readonly needed?: string
}

/** The result of one check. `check --json` prints it like this. */
export interface CheckResult {
  /** `<lab>.<name>` */
  readonly id: string
  readonly task: string
  readonly title: string
  readonly outcome: Outcome
  readonly points: number
  readonly possible: number
  readonly durationMs: number
  readonly expected?: string
  readonly observed?: string
  /** `expected` and `observed`, fact by fact. */
  readonly mismatches?: readonly Mismatch[]
  readonly evidence?: readonly Evidence[]
  readonly diagnoses?: readonly Diagnosis[]
  readonly ownWords?: readonly ErrorOutput[]
  readonly blockedBy?: string
  /** Of an experiment that did not pass: the number of its steps that did. */
  readonly stepsPassed?: number
  /** Of an experiment that did not pass: the ids of the checks that passed before it, and fail now. */
  readonly leftFailing?: readonly string[]
  /** Of an experiment: the promises that it has not tested, each with the name of the check that has to pass first. */
  readonly untested?: readonly { readonly promise: string; readonly until: string }[]
  /** The controllers on which it failed. */
  readonly failedOn?: readonly NodeName[]
  /** Of a check that is not yet done, but passes on other controllers: those on which its work is missing. */
  readonly missingOn?: readonly NodeName[]
  /** The facts that are not as expected where it failed, such as `galera.clusterSize`. */
  readonly failedFacts?: readonly string[]
  readonly differences?: readonly Difference[]
  readonly options?: readonly OptionLines[]
  readonly files?: readonly FileProblem[]
  readonly unusual?: readonly Unusual[]
  readonly settings?: readonly OtherSettings[]
  readonly additions?: readonly Addition[]
  /** The command that shows the log of its service. It is there once a cause has been looked for. */
  readonly logCommand?: string
  readonly positions?: readonly LinePosition[]
  /** Why it may still pass by itself. With `time-left`, nothing shows progress, but its time after a change is not over. */
  readonly underWay?: { readonly kind: ProgressSign | 'change' | 'time-left'; readonly message: string }
}

/**
 * In the order in which they are shown.
 * - `differs`: only this controller has the line
 * - `lacks`: only this controller does not have it
 * - `changed`: right setups have another value for this setting
 * - `added`: they do not have the setting
 */
export const remarkKinds = ['differs', 'lacks', 'changed', 'added'] as const

/** A setting of the learner's that no check has judged. It may be fine, and changes no result. */
export interface Remark {
  /** It stays the same until the line changes. */
  readonly id: string
  readonly kind: (typeof remarkKinds)[number]
  readonly nodes: readonly NodeName[]
  /** As in a difference. */
  readonly place: string
  /** Of the line in its file, if it is the same on all these controllers. */
  readonly number?: number
  /** The section or block that the line stands in. */
  readonly context?: string
  readonly line: string
  readonly isDismissed?: true
}

export interface LabResult {
  readonly id: string
  readonly outcome: Outcome
  readonly points: number
  readonly possible: number
  readonly checks: readonly CheckResult[]
  /** Only for a lab that has passed. */
  readonly remarks?: readonly Remark[]
}

export interface CheckReport {
  readonly outcome: Outcome
  readonly points: number
  readonly possible: number
  readonly durationMs: number
  readonly labs: readonly LabResult[]
}
