// For each frame, Ink takes the whole screen apart into cells, and joins the cells again. That work and its garbage are
// most of the time from a key to its frame. So the bundle wraps Ink's class `Output`, and Ink draws only changed rows.

type Clip = Readonly<Record<'x1' | 'x2' | 'y1' | 'y2', number | undefined>>

interface WriteOptions {
  readonly transformers: ((line: string, index: number) => string)[]
}

/** Ink writes the texts of a frame into an output, and then gets the frame. */
interface Output {
  write(x: number, y: number, text: string, options: WriteOptions): void
  clip(clip: Clip): void
  unclip(): void
  get(): { readonly output: string; readonly height: number }
}

export type OutputClass = new (size: { readonly width: number; readonly height: number }) => Output

/** A piece is one line of a text, at its column, with the boxes that cut the line off at its sides. */
interface Piece {
  readonly x: number
  readonly line: string
  readonly clips: readonly Clip[]
}

/** Wraps Ink's class. Each row is drawn by itself, so a style has to end in the line in which the style begins. */
export const cacheRows = (InkOutput: OutputClass): OutputClass => {
  /** These are the rows of the last frame, by their width and their pieces. */
  let lastRows: ReadonlyMap<string, string> = new Map()
  const drawRow = (width: number, pieces: readonly Piece[]): string => {
    const row = new InkOutput({ width, height: 1 })
    for (const { x, line, clips } of pieces) {
      for (const clip of clips) row.clip(clip)
      row.write(x, 0, line, { transformers: [] })
      for (const _ of clips) row.unclip()
    }
    return row.get().output
  }
  return class implements Output {
    readonly #width: number
    readonly #rows: readonly Piece[][]
    readonly #clips: Clip[] = []

    constructor({ width, height }: ConstructorParameters<OutputClass>[0]) {
      this.#width = width
      this.#rows = Array.from({ length: height }, () => [])
    }

    write(x: number, y: number, text: string, { transformers }: WriteOptions): void {
      const clips = this.#clips.map((clip) => ({ ...clip, y1: undefined, y2: undefined }))
      for (const [index, plain] of text.split('\n').entries()) {
        const row = y + index
        if (this.#clips.some(({ y1 = -Infinity, y2 = Infinity }) => row < y1 || row >= y2)) continue
        const line = transformers.reduce((before, transform) => transform(before, index), plain)
        this.#rows[row]?.push({ x, line, clips })
      }
    }

    clip(clip: Clip): void {
      this.#clips.push(clip)
    }

    unclip(): void {
      this.#clips.pop()
    }

    get(): ReturnType<Output['get']> {
      const rows = this.#rows.map((pieces) => {
        const key = JSON.stringify([this.#width, pieces])
        return [key, lastRows.get(key) ?? drawRow(this.#width, pieces)] as const
      })
      lastRows = new Map(rows)
      return { output: rows.map(([, row]) => row).join('\n'), height: rows.length }
    }
  }
}
