import type { HostTrouble } from '../../checks/judge/experiment.ts'
import type { CheckResult } from '../../checks/judge/outcome.ts'
import type { Plan, PlannedExperiment } from '../../checks/judge/plan/plan.ts'
import type { CourseLab } from '../../course/course.ts'

/** A run of experiments sends these events to the screen. `at` counts the experiments as they begin, from 1. */
export type ExperimentEvent =
  | { readonly kind: 'begin'; readonly experiment: PlannedExperiment; readonly at: number; readonly of: number }
  /** The experiment's own steps have passed. */
  | { readonly kind: 'awaits-round'; readonly id: string }
  /** These experiments go on with their reboots. */
  | { readonly kind: 'round'; readonly experiments: Plan }
  | {
      readonly kind: 'step'
      readonly experiment: PlannedExperiment
      readonly index: number
      /** The sentence of the step has the name of the victim. */
      readonly says: string
      readonly victim: string | undefined
      readonly isInternal: boolean
    }
  /** A try does not count. Without `trouble`, the cluster has failed the try. */
  | {
      readonly kind: 'retry'
      readonly id: string
      readonly trouble: HostTrouble | undefined
      readonly result: CheckResult
    }
  /** A grade still takes this time if no further step fails. */
  | { readonly kind: 'estimate'; readonly milliseconds: number }
  | { readonly kind: 'verdict'; readonly lab: CourseLab; readonly result: CheckResult }
