import { isNodeName, type NodeName, nodeNames } from '../../base/topology.ts'
import type { Localization } from '../../course/localization.ts'
import type { ExperimentCheck, ExperimentStep } from '../../course/schema/check.ts'
import { fillPlaceholders } from '../../course/variables.ts'
import type { LocalizedText } from '../../i18n/messages.ts'
import type { Fenced } from '../../probes/systems/pacemaker/fencing-log.ts'
import type { CheckResult } from './outcome.ts'

/** A step's script has this result on one controller. */
export interface StepResult {
  readonly node: NodeName
  /** The exit code is undefined if the script could not be run, or did not end in time. */
  readonly exitCode: number | undefined
  readonly stdout: string
  /** This text has standard output and standard error, in the order of their arrival. */
  readonly printed: string
}

/** Steps keep this output for later steps, by name (`keep` in lab.yaml). */
export type Kept = Readonly<Record<string, string>>

/** The client has measured this during an experiment. */
export interface Measured {
  readonly outageMs: number
  /** The cluster has promised to keep this many rows and messages. `lost` counts how many of them are gone. */
  readonly acknowledged: number
  readonly lost: number
  /** The text has the most frequent error of each kind of request. */
  readonly errors: string
}

/** These failures come from the lab host's services, the engine, the machine or a taken port, not the cluster. */
export const hostTroubles = [
  'services',
  'engine',
  'sleep',
  'overload',
  'time-port',
  'bmc-port',
  'pager-port',
  'store-port',
  'strip-port'
] as const
export type HostTrouble = (typeof hostTroubles)[number]

/** An excuse says why an experiment had no fair try. `other-lab` means that another lab's damage came first. */
export type Excuse = HostTrouble | 'other-lab'

export type ExperimentEnd =
  /** `lastFailure` is the end of the last try, if a step has failed in that try. */
  | { readonly kind: 'excused'; readonly excuse: Excuse; readonly lastFailure?: ExperimentEnd }
  | { readonly kind: 'passed'; readonly measured?: Measured }
  /** A step failed, its script got no answer, or the cluster did not come back when the steps were undone. */
  | {
      readonly kind: 'failed' | 'no-verdict' | 'not-undone'
      readonly says: LocalizedText
      readonly victim?: string | undefined
      readonly script: string
      /** The script gave no verdict in two tries, although the lab host was in order. That counts as a failure. */
      readonly hadNoAnswer?: true
      /** This many steps have passed before this step. */
      readonly stepsPassed?: number
      /** The list has only the controllers on which the step did not pass. */
      readonly results: readonly StepResult[]
      /** These fencings have happened since the experiment began. A grade does not look for fencings. */
      readonly fencings?: readonly Fenced[]
    }

export type ExperimentJudgement =
  | { readonly check: ExperimentCheck; readonly outcome: 'blocked'; readonly blockedBy: string }
  | {
      readonly check: ExperimentCheck
      readonly outcome: 'pass' | 'fail' | 'error'
      readonly end: ExperimentEnd
      /** These steps of the experiment were to run. */
      readonly steps?: readonly ExperimentStep[]
    }

/** These exit codes give no verdict: 3 by convention, 126 and 127 for a missing command, undefined for no answer. */
const withoutVerdict: readonly (number | undefined)[] = [3, 126, 127, undefined]

/** Judges a step. A failure on one controller outweighs the controllers that gave no result. */
export const judgeStepResults = (results: readonly StepResult[]): 'passed' | 'failed' | 'no-verdict' => {
  if (results.every(({ exitCode }) => exitCode === 0)) return 'passed'
  const isFailed = results.some(({ exitCode }) => exitCode !== 0 && !withoutVerdict.includes(exitCode))
  return isFailed ? 'failed' : 'no-verdict'
}

/** Finds the last line that is not empty. */
export const findLastLine = (output: string): string | undefined =>
  output
    .split('\n')
    .map((line) => line.trim())
    .findLast((line) => line !== '')

/** Returns the end of an output, which usually tells the reason of a failure. */
export const keepLastLines = (output: string): string =>
  output
    .split('\n')
    .filter((line) => line.trim() !== '')
    .slice(-8)
    .join('\n')

/** Selects the controllers that a step runs on. Returns undefined if the step needs a kept name that is missing. */
export const selectNodes = (on: ExperimentStep['on'], kept: Kept): readonly NodeName[] | undefined => {
  if (on === 'each') return nodeNames
  if (!('kept' in on || 'others' in on)) return nodeNames.filter((node) => on.includes(node))
  const name = kept['kept' in on ? on.kept : on.others]
  if (name === undefined || !isNodeName(name)) return undefined
  return 'kept' in on ? [name] : nodeNames.filter((node) => node !== name)
}

/** Adds the output that a step keeps: the last line of the first controller that printed any. */
export const keepStepOutput = (
  kept: Kept,
  { keep: name, keepEach }: ExperimentStep,
  results: readonly StepResult[]
): Kept => {
  const lines = results.flatMap(({ stdout }) => findLastLine(stdout) ?? [])
  return {
    ...kept,
    ...(name !== undefined && lines[0] !== undefined && { [name]: lines[0] }),
    ...(keepEach !== undefined && { [keepEach]: lines.join(' ') })
  }
}

/** Returns the experiment as it runs now, without the promises of checks that have not passed. */
export const selectSteps = (check: ExperimentCheck, hasPassed: (id: string) => boolean): ExperimentCheck => {
  const experiment = check.experiment.filter(({ waitsFor }) => waitsFor === undefined || hasPassed(waitsFor.check))
  return experiment.length === check.experiment.length ? check : { ...check, experiment }
}

/** Returns the experiment as it ran for a result. */
export const selectStepsOfResult = (
  check: ExperimentCheck,
  result: Pick<CheckResult, 'untested'> | undefined
): ExperimentCheck => selectSteps(check, (id) => !result?.untested?.some(({ until }) => until === id))

export const toOutcome = ({ kind }: ExperimentEnd): 'pass' | 'fail' | 'error' =>
  kind === 'passed' ? 'pass' : kind === 'no-verdict' || kind === 'excused' ? 'error' : 'fail'

/** Marks that the cluster did not come back. A step that failed before is kept, because it says more. */
export const asNotUndone = (
  end: ExperimentEnd,
  undoing: { readonly says: LocalizedText; readonly script: string; readonly results: readonly StepResult[] }
): ExperimentEnd => ({ ...(end.kind === 'failed' ? end : undoing), kind: 'not-undone' })

/** Returns the end of an experiment that has had no fair try. */
export const asExcused = (end: ExperimentEnd | undefined, excuse: Excuse): ExperimentEnd => {
  const hasFailedStep = end !== undefined && 'results' in end && end.results.length > 0
  return { kind: 'excused', excuse, ...(hasFailedStep && { lastFailure: end }) }
}

/** Counts a script without an answer as a failure. */
export const asFailed = (end: ExperimentEnd): ExperimentEnd =>
  end.kind === 'no-verdict' ? { ...end, kind: 'failed', hadNoAnswer: true } : end

/** Returns the sentence of a step, with the name of the controller in place of "the victim". */
export const describeStep = (
  says: LocalizedText,
  victim: string | undefined,
  { messages, locale, values }: Pick<Localization, 'messages' | 'locale' | 'values'>
): string => {
  const text = fillPlaceholders(says[locale], values)
  return victim !== undefined && isNodeName(victim) ? messages.check.experiment.withVictim({ text, victim }) : text
}
