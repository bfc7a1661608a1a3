/** A build begins where the lab begins. A repair begins with the solved lab, and a mistake in it. */
export const challengeKinds = ['build', 'repair'] as const
export type ChallengeKind = (typeof challengeKinds)[number]

export interface Challenge {
  readonly lab: string
  readonly kind: ChallengeKind
}

/** Its name in `course.yaml` and in gradebooks, such as `galera.repair`. */
export const nameOfChallenge = ({ lab, kind }: Challenge): string => `${lab}.${kind}`

/** The ways to ask for help. */
export const helpKinds = ['causes', 'hint', 'lesson'] as const
export type HelpKind = (typeof helpKinds)[number]
