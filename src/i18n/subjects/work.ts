// The texts need only these parts of the models that the folders above define.

export type NamedWorkspaceKind = 'course' | 'lab' | 'challenge' | 'exam'

export interface NamedChallenge {
  readonly lab: string
  readonly kind: 'build' | 'repair'
  readonly task?: string | undefined
}

export type HelpKind = 'controller' | 'command' | 'causes' | 'lesson'
