import type { NodeName } from '../../../base/topology.ts'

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

/** A check is wrong at the end of a page. A `complaint` blames a file or setting that the lesson has asked for. */
export interface CheckProblem {
  readonly kind: 'check' | 'complaint'
  readonly check: string
  readonly page: string
  readonly output: string
}

export type LessonFault = (StepProblem & { readonly line: number }) | CheckProblem
