import type { NodeName } from '../common/topology.ts'
import type { ProgressSign } from '../probe/probe.ts'
import type { Diagnosis, Finding } from './finding.ts'

/**
 * - `pass`: the facts are as expected
 * - `fail`: they are not
 * - `not-yet`: the learner has not begun, for example because the package is not installed
 * - `blocked`: another check has to pass first
 * - `error`: the facts could not be found out; never counts as a pass
 */
export const outcomes = ['pass', 'fail', 'not-yet', 'blocked', 'error'] as const
export type Outcome = (typeof outcomes)[number]

/** How far the work on a check is. `task-state.ts` decides that. */
export type CheckState = 'not-begun' | 'under-way' | 'passed' | 'failed'

/** A command that shows the facts of a check, and the beginning of its output without control characters. */
export interface Evidence {
  readonly node: NodeName
  readonly command: string
  readonly excerpt: string
}

/** A fact that is not as expected, in the language of the report. */
export interface Mismatch {
  /** Missing where the values are whole statements, such as "memcached is not running". */
  readonly name?: string
  readonly found: readonly { readonly value: string; readonly nodes: readonly NodeName[] }[]
  /** Missing where it would only be the opposite of what was found. */
  readonly needed?: string
}

/** The result of one check. */
export interface CheckResult {
  /** `<lab>.<name>` */
  readonly id: string
  readonly task: string
  readonly title: string
  readonly outcome: Outcome
  /** Only where the learner's work is known. */
  readonly state?: CheckState
  readonly points: number
  readonly possible: number
  readonly durationMs: number
  readonly expected?: string
  readonly observed?: string
  /** `expected` and `observed`, fact by fact. */
  readonly mismatches?: readonly Mismatch[]
  readonly evidence?: readonly Evidence[]
  readonly diagnoses?: readonly Diagnosis[]
  /** All other evidence that may explain a failure. */
  readonly findings?: readonly Finding[]
  readonly blockedBy?: string
  /** Of an experiment that did not pass: the number of its steps that did. */
  readonly stepsPassed?: number
  /** Of an experiment that did not pass: the ids of the checks that passed before it, and fail now. */
  readonly leftFailing?: readonly string[]
  /** Of an experiment: the promises that it has not tested, each with the name of the check that has to pass first. */
  readonly untested?: readonly { readonly promise: string; readonly until: string }[]
  /** Of an experiment that failed: the remarks on its lab, and on the labs that its lab needs. */
  readonly remarks?: readonly Remark[]
  /** The controllers on which it failed. */
  readonly failedOn?: readonly NodeName[]
  /** Of a check that is not yet done, but passes on other controllers: those on which its work is missing. */
  readonly missingOn?: readonly NodeName[]
  /** The facts that are not as expected where it failed, such as `galera.clusterSize`. */
  readonly failedFacts?: readonly string[]
  /** The command that shows the log of its service. It is there once a cause has been looked for. */
  readonly logCommand?: string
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
  /** As in a finding. */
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

export const mapChecks = (report: CheckReport, change: (check: CheckResult) => CheckResult): CheckReport => ({
  ...report,
  labs: report.labs.map((lab) => ({ ...lab, checks: lab.checks.map(change) }))
})
