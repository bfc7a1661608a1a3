import type { NodeName } from '../../base/topology.ts'
import type { ProgressSign } from '../../probes/probe.ts'
import type { Diagnosis, Finding } from './finding.ts'

/**
 * - `pass`: The facts are as expected.
 * - `fail`: The facts are not as expected.
 * - `not-yet`: The learner has not begun, for example because the package is not installed.
 * - `blocked`: Another check has to pass first.
 * - `error`: The facts could not be found out. An error never counts as a pass.
 */
export const outcomes = ['pass', 'fail', 'not-yet', 'blocked', 'error'] as const
export type Outcome = (typeof outcomes)[number]

/** The state says how far the work on a check is. `task-state.ts` decides it. */
export type CheckState = 'not-begun' | 'under-way' | 'passed' | 'failed'

/** Evidence is a command that shows a check's facts, with an excerpt of its output without control characters. */
export interface Evidence {
  readonly node: NodeName
  readonly command: string
  readonly excerpt: string
}

/** A mismatch is a fact that is not as expected, in the language of the report. */
export interface Mismatch {
  /** The name is missing if the values are whole statements, such as "memcached is not running". */
  readonly name?: string
  readonly found: readonly { readonly value: string; readonly nodes: readonly NodeName[] }[]
  /** This text is missing if it would only be the opposite of what was found. */
  readonly needed?: string
}

export interface CheckResult {
  /** The id has the form `<lab>.<name>`. */
  readonly id: string
  readonly task: string
  readonly title: string
  readonly outcome: Outcome
  /** The state is set only if the learner's work is known. */
  readonly state?: CheckState
  readonly points: number
  readonly possible: number
  readonly durationMs: number
  readonly expected?: string
  readonly observed?: string
  /** The mismatches repeat `expected` and `observed`, fact by fact. */
  readonly mismatches?: readonly Mismatch[]
  readonly evidence?: readonly Evidence[]
  readonly diagnoses?: readonly Diagnosis[]
  /** The findings are all other evidence that may explain a failure. */
  readonly findings?: readonly Finding[]
  readonly blockedBy?: string
  /** In an experiment that did not pass, this many steps passed. */
  readonly stepsPassed?: number
  /** The checks with these ids passed before this failed experiment, and fail now. */
  readonly leftFailing?: readonly string[]
  /** The experiment has not tested these promises. `until` names the check that has to pass first. */
  readonly untested?: readonly { readonly promise: string; readonly until: string }[]
  /** A failed experiment has the remarks on its lab, and on the labs that its lab needs. */
  readonly remarks?: readonly Remark[]
  readonly failedOn?: readonly NodeName[]
  /** The check is not done yet and passes on other controllers, but its work is missing on these controllers. */
  readonly missingOn?: readonly NodeName[]
  /** These facts, such as `galera.clusterSize`, are not as expected where the check failed. */
  readonly failedFacts?: readonly string[]
  /** This command shows the log of the check's service. The command is set once a cause has been looked for. */
  readonly logCommand?: string
  /** This says why the check may still pass. With `time-left`, nothing shows progress, but its time is not over. */
  readonly underWay?: { readonly kind: ProgressSign | 'change' | 'time-left'; readonly message: string }
}

/**
 * The kinds are listed in the order in which they are shown.
 * - `differs`: Only this controller has the line.
 * - `lacks`: Only this controller lacks the line.
 * - `changed`: The right setups have another value for this setting.
 * - `added`: The right setups do not have the setting.
 */
export const remarkKinds = ['differs', 'lacks', 'changed', 'added'] as const

/** A remark names a learner's setting that no check has judged. The setting may be fine, and changes no result. */
export interface Remark {
  /** The id stays the same until the line changes. */
  readonly id: string
  readonly kind: (typeof remarkKinds)[number]
  readonly nodes: readonly NodeName[]
  /** The place has the same meaning as in a `Finding`. */
  readonly place: string
  /** The number of the line in its file is set only if it is the same on all these controllers. */
  readonly number?: number
  /** The line stands in this section or block. */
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
  /** Only a lab that has passed has remarks. */
  readonly remarks?: readonly Remark[]
}

export interface CheckReport {
  readonly outcome: Outcome
  readonly points: number
  readonly possible: number
  readonly durationMs: number
  readonly labs: readonly LabResult[]
}

export const mapChecks = (report: CheckReport, change: (check: CheckResult) => CheckResult): CheckReport => ({
  ...report,
  labs: report.labs.map((lab) => ({ ...lab, checks: lab.checks.map(change) }))
})
