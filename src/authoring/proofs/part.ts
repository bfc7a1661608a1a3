/** Progress reports name these parts of the proof of a lab. */
export type ProofPart =
  | { readonly kind: 'red' | 'green' | 'again' | 'mend' }
  | { readonly kind: 'route' | 'mistake' | 'experiment' | 'solve' | 'page'; readonly name: string }
