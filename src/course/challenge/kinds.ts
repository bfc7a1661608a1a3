/** A build begins where the lab begins. A repair begins with the solved lab, and a mistake in it. */
export const challengeKinds = ['build', 'repair'] as const
export type ChallengeKind = (typeof challengeKinds)[number]

export interface Challenge {
  readonly lab: string
  readonly kind: ChallengeKind
  /** For a build of one task. */
  readonly task?: string | undefined
}

/** Its name in `course.yaml` and in gradebooks, such as `galera.repair`. A build of one task, such as `galera.build.accounts`, is in neither. */
export const nameOfChallenge = ({ lab, kind, task }: Challenge): string => [lab, kind, task].filter(Boolean).join('.')

/** The arguments of `quorate` that open a challenge. */
export const commandOfChallenge = ({ lab, kind, task }: Challenge): string =>
  ['challenge', lab, task, kind === 'repair' && '--repair'].filter(Boolean).join(' ')

/** The help with one check, in its order: where to look, with which command, and what the cause is. */
export const helpSteps = ['controller', 'command', 'causes'] as const
export type HelpStep = (typeof helpSteps)[number]

/** The help that a learner asks for. */
export type Help = { readonly kind: HelpStep; readonly check: string } | { readonly kind: 'lesson' }
