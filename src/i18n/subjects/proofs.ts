// The catalogues word these parts and results of a proof.

/** Progress reports name these parts of the proof of a lab. */
export type ProofPart =
  | { readonly kind: 'red' | 'green' | 'again' | 'mend' }
  | { readonly kind: 'route' | 'mistake' | 'experiment' | 'solve' | 'page'; readonly name: string }

/** A check is wrong at the end of a page. A `complaint` blames a file or setting that the lesson has asked for. */
export interface CheckProblem {
  readonly kind: 'check' | 'complaint'
  readonly check: string
  readonly page: string
  readonly output: string
}

/** A fault says why a state has no recording that counts. */
export type RecordingFault =
  | { readonly kind: 'missing' }
  /** The file is not as Quorate wrote it. */
  | { readonly kind: 'edited' }
  /** Today something else would be sent to the controllers, such as `section galera.status`. */
  | { readonly kind: 'stale'; readonly changed: readonly string[]; readonly awaitsSolved?: true }

export interface StatusCounts {
  readonly fresh: number
  /** These recordings also count as fresh. */
  readonly oldExplanations: number
  readonly carried: number
  readonly stale: number
}
