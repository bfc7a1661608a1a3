import type { Paint } from '../terminal/paint.ts'
import type { Highlight } from './piece.ts'

/** Loads the large library for syntax highlighting, if colours are visible. After a failure, code has no colours. */
export const loadHighlight = async ({ color, spoken }: Paint): Promise<Highlight | undefined> =>
  color && !spoken
    ? import('./highlight.ts').then(
        ({ highlight }) => highlight,
        () => undefined
      )
    : undefined
