// An experiment that ends with a round of reboots has two parts, which run and are repeated separately.

import type { ExperimentStep } from '../../../course/schema/check.ts'
import type { ExperimentEnd, Kept } from '../experiment.ts'
import type { RecordedExperiment } from '../recorded-experiment.ts'
import type { PlannedExperiment } from './plan.ts'

export interface ExperimentPart {
  readonly id: string
  readonly experiment: PlannedExperiment
  readonly steps: readonly ExperimentStep[]
  /** This many steps of the experiment come before this part. */
  readonly offset: number
  /** Parts with the same round can share their faults. */
  readonly round: string | undefined
}

export interface PartResult {
  readonly end: ExperimentEnd
  readonly steps: RecordedExperiment['steps']
  /** The durations are in milliseconds, by the name of the step. */
  readonly durations: Readonly<Record<string, number>>
  readonly kept: Kept
}

export interface PartProgress {
  /** The cluster has failed this many tries. */
  readonly failures: number
  /** This many tries did not count because of the lab host. */
  readonly disturbances: number
  /** A failure came after another lab's damage, so the part can still pass, but not fail. */
  readonly isExcused?: boolean
  /** The result is set only when it is final. */
  readonly result?: PartResult
}

/** The progress is all that a run has found out so far. An interrupted hand-in goes on from it. */
export interface RunProgress {
  readonly parts: Readonly<Record<string, PartProgress>>
  /** The victims are drawn once for each part or round, so every try has the same victims. */
  readonly victims: Readonly<Record<string, Kept>>
}

export const noProgress: RunProgress = { parts: {}, victims: {} }

export const getProgress = ({ parts }: RunProgress, { id }: Pick<ExperimentPart, 'id'>): PartProgress =>
  parts[id] ?? { failures: 0, disturbances: 0 }

export const splitIntoParts = (experiment: PlannedExperiment): readonly ExperimentPart[] => {
  const all = experiment.check.experiment
  return [...Map.groupBy(all, ({ round }) => round)].map(([round, steps]) => ({
    id: round === undefined ? experiment.id : `${experiment.id}/round`,
    experiment,
    steps,
    offset: all.findIndex((step) => step.round === round),
    round
  }))
}

export const findNextPart = (experiment: PlannedExperiment, progress: RunProgress): ExperimentPart | undefined =>
  splitIntoParts(experiment).find((part) => getProgress(progress, part).result === undefined)

export interface ExperimentResult extends Omit<PartResult, 'kept'> {
  readonly durationMs: number
  /** The value is true if a try of one of the parts has failed, or did not count. */
  readonly wasRepeated: boolean
}

/** @returns undefined while a part has yet to run */
export const joinPartResults = (experiment: PlannedExperiment, progress: RunProgress): ExperimentResult | undefined => {
  let joined: Omit<PartResult, 'kept'> = { end: { kind: 'passed' }, steps: [], durations: {} }
  for (const part of splitIntoParts(experiment)) {
    if (joined.end.kind !== 'passed') break
    const { result } = getProgress(progress, part)
    if (result === undefined) return undefined
    joined = {
      end: result.end.kind === 'passed' ? { ...joined.end, ...result.end } : result.end,
      steps: [...joined.steps, ...result.steps],
      durations: { ...joined.durations, ...result.durations }
    }
  }
  const tries = splitIntoParts(experiment).map((part) => getProgress(progress, part))
  return {
    ...joined,
    durationMs: Object.values(joined.durations).reduce((sum, duration) => sum + duration, 0),
    wasRepeated: tries.some(({ failures, disturbances }) => failures + disturbances > 0)
  }
}
