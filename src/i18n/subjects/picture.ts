// The picture of a cluster has a word for each of these states.

/**
 * An `outside` machine runs, but is no member of the cluster. A `witness` only gives a vote. A `silent` machine has
 * power, and does not answer.
 */
export const machineWords = ['running', 'joining', 'witness', 'outside', 'silent', 'hung', 'off'] as const
export type MachineWord = (typeof machineWords)[number]

export const serviceStates = [
  'runs',
  'writes',
  'starts',
  'standby',
  'paused',
  'notReady',
  'nonPrimary',
  'unclean',
  'hangs',
  'down',
  'unknown'
] as const
export type ServiceState = (typeof serviceStates)[number]

export interface SpokenNode {
  readonly number: number
  readonly state: MachineWord
  readonly holdsVip: boolean
  readonly isBeingFenced: boolean
  readonly hasDeadBmc: boolean
}

export interface SpokenVote {
  readonly votes: number
  readonly expected?: number | undefined
  readonly verdict: 'quorum' | 'no-quorum' | 'behind'
}
