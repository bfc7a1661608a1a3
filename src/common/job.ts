import type { NodeName } from './topology.ts'

/** The progress of a step that takes time. */
export interface ProgressEvent {
  readonly step: ProgressStep
  readonly node?: NodeName
  /** Tells the repetitions of a step apart, such as the id of a lab. */
  readonly subject?: string
  /** Replaces the name of the step where its line is redrawn. It changes too often for a log. */
  readonly detail?: string
  /** The finished fraction, from 0 to 1, where it is known. */
  readonly done?: number
  /** The size of a download. */
  readonly megabytes?: number
  /** The services or labs that the step still waits for. */
  readonly awaited?: readonly string[]
  /** The controllers that hold up a step which takes long. */
  readonly waits?: readonly Wait[]
}

/** The reason for which a controller is waited for. */
export interface Wait {
  readonly node: NodeName
  readonly on: 'answer' | 'power' | 'rescue' | 'boot' | 'address' | 'services'
  /** Of the units, addresses or services. */
  readonly names: readonly string[]
}

/** Steps that take time. The catalogues have their words (`engine.steps`). */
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

/** A service that ran when the controllers were saved or stopped, and that their boot has not brought back. */
export interface StartedAgain {
  readonly node: NodeName
  readonly service: string
  readonly why: 'not-enabled' | 'stopped'
}

/** What happens to the network card through which this machine reaches the controllers. */
export type CardChange = 'add' | 'remove'

/** Progress and interruption of a long operation: it reports its steps, and stops when the signal aborts. */
export interface Job {
  readonly report: Report
  readonly signal: AbortSignal
  readonly onStartedAgain?: ((started: StartedAgain) => void) | undefined
  /** Called before Windows asks for an administrator. */
  readonly onAdministratorPrompt?: ((change: CardChange) => void) | undefined
}
