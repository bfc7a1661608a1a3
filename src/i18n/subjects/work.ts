// The texts need only these parts of the models that the folders above define.

export type NamedWorkspaceKind = 'course' | 'lab' | 'challenge' | 'exam'

export interface NamedChallenge {
  readonly lab: string
  readonly kind: 'build' | 'repair'
  readonly task?: string | undefined
}

export type HelpKind = 'controller' | 'command' | 'causes' | 'lesson'

export interface SpokenNode {
  readonly number: number
  readonly state: 'running' | 'outside' | 'silent' | 'hung' | 'off'
  readonly database?: 'writes' | 'ready' | 'waits' | 'down' | undefined
  readonly holdsVip: boolean
  readonly isBeingFenced: boolean
  readonly hasDeadBmc: boolean
}
