/** Node counts the colours of a terminal in bits, for no colours, 16, 256, or all colours. */
export type ColorDepth = 1 | 4 | 8 | 24

export interface Capabilities {
  readonly depth: ColorDepth
  readonly unicode: boolean
}
