import type { StartedAgain, Wait } from '../i18n/subjects/controllers.ts'
import type { NodeName } from './topology.ts'

export interface ProgressEvent {
  readonly step: ProgressStep
  readonly node?: NodeName
  /** The subject, such as the id of a lab, tells the repetitions of a step apart. */
  readonly subject?: string
  /** The detail replaces the name of the step if the line is redrawn. The detail changes too often for a log. */
  readonly detail?: string
  /** The finished fraction is from 0 to 1. */
  readonly done?: number
  /** A download has this size. */
  readonly megabytes?: number
  /** The step still waits for these services or labs. */
  readonly awaited?: readonly string[]
  /** These controllers hold up a step that takes long. */
  readonly waits?: readonly Wait[]
  /** The learner can use the controllers, because the rest of the work only waits for their services. */
  readonly hasShells?: true
}

/** These steps take time. Their texts are in `engine.steps` of the message catalogues. */
export const progressSteps = [
  'install-packages',
  'start-daemon',
  'create-pool',
  'wait-for-image',
  'public-mirror',
  'bootstrap-image',
  'collect-archive',
  'import-image',
  'make-box',
  'add-box',
  'prepare-template',
  'create-networks',
  'create-controllers',
  'start-controllers',
  'wait-for-controllers',
  'stop-controllers',
  'remove',
  'freeze',
  'save-snapshot',
  'thaw',
  'restore-snapshot',
  'verify-identity',
  'wait-for-start',
  'wait-for-services',
  'wait-for-checks',
  'make-mistakes',
  'delete-snapshot',
  'drop-memory',
  'rebuild',
  'wait-for-fencing',
  'list-packages',
  'fetch-packages',
  'copy-packages',
  'copy-program',
  'ship-packages',
  'run-checks',
  'run-experiments',
  'wait-for-host',
  'check-again',
  'check-health',
  'prepare-drill',
  'start-client',
  'place-fault',
  'wait-for-client',
  'count-writes',
  'repeat-fault',
  'wait-for-cluster',
  'cause-fault',
  'watch-cluster',
  'end-faults',
  'recover',
  'feedback',
  'regrade'
] as const
export type ProgressStep = (typeof progressSteps)[number]

export type Report = (event: ProgressEvent) => void

/** The change concerns the network card through which this machine reaches the controllers. */
export type CardChange = 'add' | 'remove'

/** A long operation reports its steps to its job, and stops when the job's signal aborts. */
export interface Job {
  readonly report: Report
  readonly signal: AbortSignal
  readonly onStartedAgain?: ((started: StartedAgain) => void) | undefined
  /** This callback is called before Windows asks for an administrator. */
  readonly onAdministratorPrompt?: ((change: CardChange) => void) | undefined
}
