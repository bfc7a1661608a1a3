import type { CodeKind } from '../../base/text/code-kind.ts'
import type { Tone } from '../terminal/paint.ts'

export interface Piece {
  readonly text: string
  readonly tones: readonly Tone[]
}

/** Splits code into styled pieces that make up the whole text. Ordinary code gets the tones `plain`. */
export type Highlight = (code: string, kind: CodeKind | undefined, plain: readonly Tone[]) => readonly Piece[]
