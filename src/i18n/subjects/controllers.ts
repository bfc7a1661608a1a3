// The catalogues word these states of a controller.

/** The topology has the same names as `NodeName`. */
export type ControllerName = `controller${1 | 2 | 3}`

/** A `Wait` says why Quorate waits for a controller. */
export interface Wait {
  readonly node: ControllerName
  readonly on: 'answer' | 'power' | 'rescue' | 'boot' | 'address' | 'services'
  /** The names are of units, addresses or services. */
  readonly names: readonly string[]
}

/** This service ran when the controllers were saved or stopped, and their boot has not brought it back. */
export interface StartedAgain {
  readonly node: ControllerName
  readonly service: string
  readonly why: 'not-enabled' | 'stopped'
}

/** A cause stands before its effects. */
export const damageKinds = [
  'dpkg',
  'packages',
  'apt-source',
  'target',
  'masked',
  'fstab',
  'closed',
  'address',
  'host-name',
  'hosts',
  'keys',
  'writable',
  'tmp',
  'login-shell',
  'start-up'
] as const

export interface Damage {
  readonly node: ControllerName
  readonly kind: (typeof damageKinds)[number]
  /** The subjects are names or paths. They become part of the advice, so they have no special shell characters. */
  readonly subjects: readonly string[]
}
