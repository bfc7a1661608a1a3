import type { NodeName } from '../../../base/topology.ts'
import type { CheckProblem } from '../../../i18n/subjects/proofs.ts'

export interface StepProblem {
  readonly kind:
    | 'failed'
    | 'stopped'
    | 'did-not-fail'
    | 'did-not-end'
    | 'shell-closed'
    | 'not-seen'
    | 'no-controller'
    | 'not-allowed'
  readonly node?: NodeName
  /** This text is the end of the output, without control characters. */
  readonly output: string
}

export type LessonFault = (StepProblem & { readonly line: number }) | CheckProblem
