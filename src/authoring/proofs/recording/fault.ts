import { type Changes, listChangedScripts, type RecordingStatus } from './status.ts'

/** A fault says why a state has no recording that counts. */
export type RecordingFault =
  | { readonly kind: 'missing' }
  /** The file is not as Quorate wrote it. */
  | { readonly kind: 'edited' }
  /** Today something else would be sent to the controllers, such as `section galera.status`. */
  | { readonly kind: 'stale'; readonly changed: readonly string[]; readonly awaitsSolved?: true }

export const makeStaleFault = (status: RecordingStatus, changes: Changes): RecordingFault => ({
  kind: 'stale',
  changed: listChangedScripts(changes),
  ...(status === 'awaits-solved' && { awaitsSolved: true })
})
