/** A build begins where the lab begins. A repair begins with the solved lab, and a mistake in it. */
export const challengeKinds = ['build', 'repair'] as const
export type ChallengeKind = (typeof challengeKinds)[number]

export interface Challenge {
  readonly lab: string
  readonly kind: ChallengeKind
  /** Only a build of one task has this property. */
  readonly task?: string | undefined
}

/** Returns the name for `course.yaml` and gradebooks, such as `galera.repair`. Builds of one task are in neither. */
export const getChallengeName = ({ lab, kind, task }: Challenge): string => [lab, kind, task].filter(Boolean).join('.')

/** Reads a name such as `galera.repair`. Any other name means the build of the lab with that name. */
export const parseChallengeName = (name: string): Challenge => ({
  lab: name.replace(/\.(?:build|repair)$/, ''),
  kind: name.endsWith('.repair') ? 'repair' : 'build'
})

/** Returns the arguments of `quorate` that open a challenge. */
export const formatChallengeCommand = ({ lab, kind, task }: Challenge): string =>
  ['challenge', lab, task, kind === 'repair' && '--repair'].filter(Boolean).join(' ')

/** Help with a check comes in this order: where to look, with which command, and what the cause is. */
export const helpSteps = ['controller', 'command', 'causes'] as const
export type HelpStep = (typeof helpSteps)[number]

export type Help = { readonly kind: HelpStep; readonly check: string } | { readonly kind: 'lesson' }
