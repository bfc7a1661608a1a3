import type { RecordingStatus } from './status.ts'

/** Why a state has no recording that counts. */
export type RecordingFault =
  | { readonly kind: 'missing' }
  /** The file is not as Quorate wrote it. */
  | { readonly kind: 'edited' }
  /** Today something else would be sent to the controllers, such as `section galera.status`. */
  | { readonly kind: 'stale'; readonly changed: readonly string[]; readonly awaitsSolved?: true }

export const staleFault = (status: RecordingStatus, changed: readonly string[]): RecordingFault => ({
  kind: 'stale',
  changed,
  ...(status === 'awaits-solved' && { awaitsSolved: true })
})
