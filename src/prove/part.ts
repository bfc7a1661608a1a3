/** A part of the proof of a lab, to show progress. */
export type ProofPart =
  | { readonly kind: 'red' | 'green' | 'again' | 'mend' }
  | { readonly kind: 'route' | 'mistake' | 'experiment' | 'solve' | 'page'; readonly name: string }
