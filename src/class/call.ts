// A call is what each use case of a class knows of the command that runs it.

import type { QuorateError } from '../base/errors.ts'
import type { Job } from '../base/job.ts'
import type { Home } from '../progress/store/home.ts'

/** Any use case may report these events. A `machine` is the name of a machine of a server. */
export type ClassEvent =
  | { readonly kind: 'waiting-for-class' | 'waiting-for-seat'; readonly command: string }
  | { readonly kind: 'preparing' | 'low-level-allowed'; readonly machine: string }
  | { readonly kind: 'low-buffers'; readonly machine: string; readonly command: string }
  | { readonly kind: 'wrong-adjustment'; readonly error: QuorateError }

export interface ClassCall {
  readonly home: Home
  readonly job: Job
  /** Other commands show this typed command while the call holds a lock. */
  readonly command: string
  /** This folder has the instructor's own course, which may differ from the course of the class. */
  readonly courseFolder: string
  /** This flag is true if the instructor has named the folder in this call. */
  readonly isCourseNamed: boolean
  readonly report: (event: ClassEvent) => void
}
